#include "ui/pages/databases/user_table.h"

#include "core/base/moment.h"
#include "core/project/access/users.h"
#include "core/project/required_secrets.h"
#include "core/secrets/generate.h"
#include "core/workflow/users/unmanaged.h"
#include "ui/document/connection_dialog.h"
#include "ui/pages/databases/user_dialog.h"
#include "ui/theme/icons.h"
#include "ui/widgets/cell_delegate.h"
#include "ui/widgets/confirmation.h"
#include "ui/widgets/empty_text.h"
#include "ui/widgets/state.h"

#include <QHeaderView>
#include <QPushButton>
#include <QTreeWidget>
#include <QVBoxLayout>

#include <algorithm>

namespace howdah::ui {

UserTable::UserTable(Workspace &workspace, LiveAccess &live, QWidget *parent)
    : QWidget(parent),
      workspace_(workspace),
      live_(live),
      table_(new QTreeWidget),
      add_(new QPushButton(icon(QStringLiteral("list-add")), tr("Add &user…"))),
      edit_(new QPushButton(tr("Edit…"))),
      remove_(new QPushButton(tr("Remove access"))),
      rotate_(new QPushButton),
      connect_(new QPushButton(tr("Connect…"))),
      adopt_(new QPushButton(tr("Add to the project")))
{
    table_->setHeaderLabels({tr("User"), tr("Access"), tr("From"), tr("Login"), tr("Sessions")});
    table_->setAccessibleName(tr("Users"));
    table_->setItemDelegate(new CellDelegate(table_));
    adopt_->setObjectName(QStringLiteral("adoptLogin"));
    table_->setRootIsDecorated(false);
    table_->setUniformRowHeights(true);
    table_->header()->setSectionResizeMode(QHeaderView::ResizeToContents);
    new EmptyText(table_, tr("The project has no database with an owner, and no user."));
    remove_->setToolTip(tr("Takes the user's access away. Howdah never drops a role."));
    auto *buttons = new QHBoxLayout;
    for (QPushButton *button : {add_, edit_, remove_, rotate_, connect_, adopt_})
        buttons->addWidget(button);
    buttons->addStretch(1);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(table_);
    layout->addLayout(buttons);
    setFocusProxy(table_);

    const auto editSelected = [this] {
        if (edit_->isEnabled())
            edit(indexInProject(table_->currentItem()->text(0)));
    };
    connect(add_, &QPushButton::clicked, this, [this] { edit(workspace_.document.project().postgres.users.size()); });
    connect(edit_, &QPushButton::clicked, this, editSelected);
    connect(table_, &QTreeWidget::itemActivated, this, editSelected);
    connect(remove_, &QPushButton::clicked, this, [this] {
        applyEdit(tr("Remove a user"), [name = table_->currentItem()->text(0)](Project &project) {
            std::erase_if(project.postgres.users, [&](const DatabaseUser &user) { return user.name == name; });
        });
    });
    connect(rotate_, &QPushButton::clicked, this, [this] {
        if (const DatabaseUser user = *selected(); user.rotating)
            askToFinishRotation(user);
        else
            askToRotate(user);
    });
    connect(connect_, &QPushButton::clicked, this,
            [this] { (new ConnectionDialog(workspace_, this, selected()->name))->open(); });
    connect(adopt_, &QPushButton::clicked, this, [this] { Q_EMIT adoptionRequested(table_->currentItem()->text(0)); });
    connect(table_, &QTreeWidget::currentItemChanged, this, &UserTable::updateButtons);
    connect(&workspace.document, &ProjectDocument::changed, this, &UserTable::fill);
    connect(&live, &LiveAccess::changed, this, &UserTable::fill);
    updateButtons();
}

void UserTable::showEvent(QShowEvent *event)
{
    QWidget::showEvent(event);
    fill();
}

const DatabaseUser *UserTable::selected() const
{
    const int row = table_->currentIndex().row();
    return row >= 0 && row < std::ssize(rows_) ? &rows_[static_cast<std::size_t>(row)] : nullptr;
}

std::size_t UserTable::indexInProject(const QString &name) const
{
    const std::vector<DatabaseUser> &users = workspace_.document.project().postgres.users;
    return static_cast<std::size_t>(std::ranges::find(users, name, &DatabaseUser::name) - users.begin());
}

bool UserTable::canLogIn(const QString &login) const
{
    const std::optional<LiveAccess::Reading> &reading = live_.reading();
    return reading && reading->report.logins && reading->report.logins->value(login).canLogIn;
}

QStringList UserTable::cellsOf(const DatabaseUser &user) const
{
    QMap<QString, QString> levels = accessLevels(workspace_.document.project(), user);
    if (live_.reading()) { // also of databases that are not in the project
        for (const QString &database : live_.reading()->report.owners.keys(user.name))
            levels.insert(database, access_level::owner);
    }
    QStringList access;
    for (const auto &[database, level] : levels.asKeyValueRange())
        access << QStringLiteral("%1: %2").arg(database, accessTitle(level));
    QString login = user.authentication == Authentication::Ldap ? QStringLiteral("LDAP") : currentLogin(user);
    QString sessions = QStringLiteral("–");
    if (const std::optional<LiveAccess::Reading> &reading = live_.reading(); reading && reading->report.logins) {
        const int current = sessionCount(reading->report, currentLogin(user));
        sessions = user.rotating && !canLogIn(currentLogin(user)) && canLogIn(otherLogin(user))
                       ? tr("only the old login works")
                   : !canLogIn(currentLogin(user)) ? tr("cannot log in")
                   : user.rotating
                       ? tr("%1 (old: %2)").arg(current).arg(sessionCount(reading->report, otherLogin(user)))
                       : QString::number(current);
    }
    if (user.rotating)
        login = tr("%1 (old: %2)").arg(login, otherLogin(user));
    return {user.name, access.isEmpty() ? tr("none in the project") : access.join(QStringLiteral(", ")),
            user.networks.isEmpty() ? tr("client networks") : user.networks.join(QStringLiteral(", ")), login,
            sessions};
}

QList<QStringList> UserTable::otherRoles() const
{
    const std::optional<LiveAccess::Reading> &reading = live_.reading();
    if (!reading || !reading->report.logins)
        return {};
    QList<QStringList> rows;
    for (const QString &name : rolesOutside(workspace_.document.project(), reading->report)) {
        const LoginState state = reading->report.logins->value(name);
        rows << QStringList{name, tr("not in the project"), QStringLiteral("–"),
                            !state.canLogIn     ? tr("cannot log in")
                            : state.canBePooled ? name
                                                : tr("superuser or replication"),
                            QString::number(sessionCount(reading->report, name))};
    }
    return rows;
}

bool UserTable::isAdoptable() const
{
    const std::optional<LiveAccess::Reading> &reading = live_.reading();
    const QTreeWidgetItem *current = table_->currentItem();
    return reading && current != nullptr
           && std::ranges::any_of(
               unmanagedIn(workspace_.document.project(), reading->report),
               [&](const Unmanaged &item) { return item.owner.isEmpty() && item.name == current->text(0); });
}

void UserTable::fill()
{
    if (!isVisible())
        return;
    const QString current = table_->currentItem() != nullptr ? table_->currentItem()->text(0) : QString();
    rows_ = usersAndOwners(workspace_.document.project());
    std::ranges::stable_sort(rows_, {}, &DatabaseUser::name); // an owner keeps its row when it becomes a user
    QList<QStringList> rows;
    for (const DatabaseUser &user : rows_)
        rows << cellsOf(user);
    rows += otherRoles();
    const std::vector<Finding> findings = workspace_.document.openFindings();
    while (table_->topLevelItemCount() > rows.size())
        delete table_->takeTopLevelItem(table_->topLevelItemCount() - 1);
    for (int row = 0; row < rows.size(); ++row) {
        QTreeWidgetItem *item =
            row < table_->topLevelItemCount() ? table_->topLevelItem(row) : new QTreeWidgetItem(table_);
        for (int column = 0; column < rows[row].size(); ++column) {
            item->setText(column, rows[row][column]);
            item->setData(column, MutedRole, row >= std::ssize(rows_));
        }
        const auto finding = std::ranges::find_if(
            findings, [path = QStringLiteral("postgres.users[%1]").arg(indexInProject(item->text(0)))](
                          const Finding &one) { return one.field.startsWith(path); });
        item->setData(
            0, StateRole,
            finding == findings.end()
                ? QVariant()
                : QVariant::fromValue(finding->severity == Severity::Problem ? State::Problem : State::Warning));
    }
    if (const QList<QTreeWidgetItem *> same = table_->findItems(current, Qt::MatchExactly); !same.isEmpty())
        table_->setCurrentItem(same.first());
    else if (table_->currentItem() == nullptr)
        table_->setCurrentItem(table_->topLevelItem(0));
    const int rowHeight = std::max(table_->sizeHintForRow(0), fontMetrics().height());
    table_->setFixedHeight(table_->header()->sizeHint().height()
                           + rowHeight * std::clamp(table_->topLevelItemCount(), 3, 12) + rowHeight / 2);
    updateButtons();
}

/// A step of a rotation waits until the previous one is deployed. Both in one deployment would lock the applications out.
void UserTable::updateButtons()
{
    const DatabaseUser *user = selected();
    const bool isOnlyOwner =
        user != nullptr && user->access.isEmpty() && isOwner(workspace_.document.project(), user->name);
    for (QPushButton *button : {edit_, remove_})
        button->setEnabled(user != nullptr && !isOnlyOwner);
    connect_->setEnabled(user != nullptr);
    const bool isOutside = user == nullptr && table_->currentItem() != nullptr;
    for (QPushButton *button : {edit_, remove_, rotate_, connect_})
        button->setVisible(!isOutside);
    adopt_->setVisible(isOutside);
    adopt_->setEnabled(isOutside && isAdoptable());
    adopt_->setToolTip(adopt_->isEnabled()
                           ? tr("The role keeps its password and its privileges.")
                           : tr("Only an ordinary login can be added. An owner is added with its database."));
    const bool isRotating = user != nullptr && user->rotating;
    const bool hasPassword = user != nullptr && user->authentication == Authentication::Password;
    rotate_->setText(isRotating ? tr("Finish rotation…") : tr("Rotate password…"));
    rotate_->setEnabled(hasPassword && !workspace_.isReadOnly() && canLogIn(currentLogin(*user))
                        && canLogIn(otherLogin(*user)) == isRotating);
    rotate_->setToolTip(
        hasPassword && !rotate_->isEnabled()
            ? tr("Available once the cluster has this user as the project describes it")
            : tr("Adds a second login with a new password. The old one works until you finish the rotation."));
}

void UserTable::edit(std::size_t index)
{
    auto *dialog = new UserDialog(workspace_.document.project(), index, this);
    connect(dialog, &QDialog::accepted, this, [this, dialog, index] {
        workspace_.document.edit(dialog->windowTitle(), {}, [&](Project &project) {
            project.postgres.users.resize(std::max(project.postgres.users.size(), index + 1));
            project.postgres.users[index] = dialog->user();
            project.postgres.clientNetworks += dialog->addedNetworks();
        });
        table_->setCurrentItem(table_->findItems(dialog->user().name, Qt::MatchExactly).value(0));
        Q_EMIT applyRequested(workspace_.document.undoStack()->index()); // Cancel keeps what was typed
    });
    dialog->open();
}

void UserTable::applyEdit(const QString &step, const std::function<void(Project &)> &edit)
{
    const int undoIndex = workspace_.document.undoStack()->index();
    workspace_.document.edit(step, {}, edit);
    Q_EMIT applyRequested(undoIndex);
}

void UserTable::change(const QString &step, const DatabaseUser &user)
{
    applyEdit(step, [&](Project &project) { storeRotation(project, user); });
}

void UserTable::askToRotate(const DatabaseUser &user)
{
    auto *question = new Confirmation(
        tr("Rotate password"), tr("Enable the login %1 with a new password?").arg(otherLogin(user)),
        tr("1. Apply the change. %1 keeps working, and %2 gets the same access.\n2. Give the applications the new "
           "connection string, which Howdah then shows.\n3. Click “Finish rotation…” to disable %1.")
            .arg(currentLogin(user), otherLogin(user)),
        this);
    QPushButton *start = question->addAnswer(tr("&Enable…"));
    connect(start, &QPushButton::clicked, this, [this, rotated = user]() mutable {
        if (!startRotation(rotated))
            return;
        workspace_.vault.set(loginSecret(workspace_.document.project(), currentLogin(rotated)),
                             generatePassword()); // the store may have a retired one
        change(tr("Rotate a password"), rotated);
    });
    question->open();
}

void UserTable::askToFinishRotation(const DatabaseUser &user)
{
    auto *question = new Confirmation(tr("Finish rotation"), tr("Disable the old login %1?").arg(otherLogin(user)),
                                      tr("Reading its sessions…"), this);
    QPushButton *finish = question->addAnswer(tr("&Disable…"));
    connect(&live_, &LiveAccess::changed, question, [this, question, finish, login = otherLogin(user)] {
        const std::optional<LiveAccess::Reading> &reading = live_.reading();
        const bool isKnown = !live_.isReading() && reading && reading->report.failures.isEmpty();
        const QStringList lines =
            isKnown ? sessionLines(workspace_.document.project(), reading->report, login) : QStringList();
        finish->setEnabled(isKnown);
        question->setInformativeText(live_.isReading() || !reading ? tr("Reading its sessions…")
                                     : !isKnown                    ? tr("The sessions on %1 could not be read.")
                                                      .arg(reading->report.failures.keys().join(QStringLiteral(", ")))
                                     : lines.isEmpty()
                                         ? tr("It had no session at %1.").arg(clockText(reading->when, reading->when))
                                         : tr("These sessions still use it, and will be terminated:") + u'\n'
                                               + lines.mid(0, 15).join(u'\n'));
    });
    connect(finish, &QPushButton::clicked, this, [this, finished = user]() mutable {
        finished.rotating = false;
        change(tr("Finish rotation"), finished);
    });
    finish->setEnabled(false);
    live_.read();
    question->open();
}

} // namespace howdah::ui
