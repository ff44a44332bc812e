#include "ui/pages/databases/user_dialog.h"

#include "core/project/access/user_hba.h"
#include "core/project/access/users.h"
#include "core/project/network_address.h"
#include "core/project/validation.h"
#include "ui/document/field_bindings.h"
#include "ui/document/sentence.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/fitted_scroll_area.h"
#include "ui/widgets/forms/field_labels.h"
#include "ui/widgets/forms/fold.h"
#include "ui/widgets/screen_room.h"
#include "ui/widgets/state_icon.h"
#include "ui/widgets/text.h"

#include <QFormLayout>
#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace howdah::ui {

QString accessTitle(const QString &level)
{
    return level == access_level::readOnly    ? UserDialog::tr("Read-only")
           : level == access_level::readWrite ? UserDialog::tr("Read/write")
           : level == access_level::owner     ? UserDialog::tr("Owner")
           : level.isEmpty()                  ? UserDialog::tr("No access")
                                              : level;
}

UserDialog::UserDialog(Project project, std::size_t index, QWidget *parent)
    : QDialog(parent),
      project_(std::move(project)),
      index_(index),
      name_(new QLineEdit),
      networks_(new QLineEdit),
      authentication_(new QComboBox),
      limit_(new QSpinBox),
      settings_(new QPlainTextEdit),
      addNetworks_(new QCheckBox(tr("Add to the &client networks, from which all other users may connect too"))),
      adopt_(new QCheckBox(tr("The role e&xists already; keep its password"))),
      state_(new StateIcon),
      message_(textLabel()),
      accept_(new QPushButton)
{
    std::vector<DatabaseUser> &users = project_.postgres.users;
    const bool isNew = index == users.size();
    if (isNew) {
        users.emplace_back();
        if (!project_.postgres.databases.empty())
            users.back().access.insert(project_.postgres.databases.front().name, access_level::readOnly);
    }
    original_ = users.at(index);
    setWindowTitle(isNew ? tr("Add user") : tr("Edit user %1").arg(original_.name));
    setProperty("helpTopic", QStringLiteral("users.md"));
    setWindowModality(Qt::WindowModal);
    setAttribute(Qt::WA_DeleteOnClose);
    accept_->setText(isNew ? tr("&Add") : tr("&Apply"));
    accept_->setDefault(true);
    name_->setText(original_.name);
    name_->setEnabled(isNew); // another name would be another role
    networks_->setText(original_.networks.join(QStringLiteral(", ")));
    networks_->setPlaceholderText(tr("all client networks"));

    auto *content = new QWidget;
    auto *form = new QFormLayout(content);
    form->setContentsMargins(0, 0, 0, 0);
    form->addRow(tr("&Name"), name_);
    form->addRow(tr("Access"), makeAccessRows(original_));
    form->addRow(tr("Only &from"), networks_);
    addNetworks_->setObjectName(QStringLiteral("addNetworks"));
    form->addRow(addNetworks_);
    QWidget *advanced = makeAdvancedRows(original_);
    auto *fold = new Fold(tr("Advanced settings"), advanced);
    fold->setChecked(original_.adopt || original_.connectionLimit != 0 || !original_.settings.isEmpty()
                     || original_.authentication == Authentication::Ldap);
    form->addRow(fold);
    form->addRow(advanced);
    auto *cancel = new QPushButton(tr("Cancel"));
    auto *buttons = new QHBoxLayout;
    buttons->addStretch(1);
    buttons->addWidget(cancel);
    buttons->addWidget(accept_);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins(18, 14, 18, 12);
    layout->addWidget(new FittedScrollArea(content));
    auto *verdict = new QHBoxLayout;
    verdict->addWidget(state_, 0, Qt::AlignTop);
    verdict->addWidget(message_, 1);
    layout->addLayout(verdict);
    layout->addStretch(1);
    layout->addLayout(buttons);
    message_->setMinimumHeight(3 * message_->fontMetrics().lineSpacing());
    message_->setAlignment(Qt::AlignTop);

    connect(cancel, &QPushButton::clicked, this, &QDialog::reject);
    connect(accept_, &QPushButton::clicked, this, &QDialog::accept);
    for (QLineEdit *edit : {name_, networks_})
        connect(edit, &QLineEdit::textChanged, this, &UserDialog::validateInput);
    for (QComboBox *choice : access_.values() + QList{authentication_})
        connect(choice, &QComboBox::currentIndexChanged, this, &UserDialog::validateInput);
    connect(addNetworks_, &QCheckBox::toggled, this, &UserDialog::validateInput);
    connect(limit_, &QSpinBox::valueChanged, this, &UserDialog::validateInput);
    connect(settings_, &QPlainTextEdit::textChanged, this, &UserDialog::validateInput);
    const auto fit = [this] { resize(560, std::min(sizeHint().height(), screenRoom(*this).height())); };
    connect(fold, &Fold::toggled, this, fit, Qt::QueuedConnection);
    validateInput();
    fit();
}

QWidget *UserDialog::makeAccessRows(const DatabaseUser &user)
{
    auto *rows = new QWidget;
    auto *form = new QFormLayout(rows);
    form->setContentsMargins(0, 0, 0, 0);
    for (const Database &database : project_.postgres.databases) {
        auto *choice = new QComboBox;
        for (const QString &level :
             QStringList{{}, access_level::readOnly, access_level::readWrite, access_level::owner})
            choice->addItem(accessTitle(level), level);
        choice->setCurrentIndex(std::max(0, choice->findData(user.access.value(database.name))));
        choice->setAccessibleName(tr("Access to database %1").arg(database.name));
        form->addRow(codeLabel(database.name), choice);
        access_.insert(database.name, choice);
    }
    if (access_.isEmpty())
        form->addRow(mutedLabel(tr("The project has no database yet.")));
    return rows;
}

QWidget *UserDialog::makeAdvancedRows(const DatabaseUser &user)
{
    authentication_->addItems({tr("Password, generated by Howdah"), QStringLiteral("LDAP")});
    authentication_->setCurrentIndex(static_cast<int>(user.authentication));
    limit_->setRange(0, std::max(100'000, user.connectionLimit));
    limit_->setSpecialValueText(tr("none"));
    limit_->setValue(user.connectionLimit);
    for (const auto &[name, value] : user.settings.asKeyValueRange())
        settings_->appendPlainText(QStringLiteral("%1 = %2").arg(name, value));
    settings_->setPlaceholderText(QStringLiteral("statement_timeout = 30s"));
    settings_->setFont(codeFont());
    settings_->setTabChangesFocus(true);
    settings_->setFixedHeight(3 * QFontMetrics(codeFont()).lineSpacing() + 16);
    adopt_->setChecked(user.adopt);
    auto *rows = new QWidget;
    auto *form = new QFormLayout(rows);
    form->setContentsMargins(0, 0, 0, 0);
    form->addRow(tr("&Login"), authentication_);
    form->addRow(tr("Connection li&mit"), limit_);
    form->addRow(tr("&Settings"), settings_);
    form->addRow(adopt_);
    return rows;
}

DatabaseUser UserDialog::user() const
{
    DatabaseUser user = original_;
    user.name = name_->text().trimmed();
    user.access.clear();
    for (const auto &[database, choice] : access_.asKeyValueRange()) {
        if (choice->currentIndex() > 0)
            user.access.insert(database, choice->currentData().toString());
    }
    user.networks = FieldBindings::wordsOf(networks_->text());
    user.authentication = static_cast<Authentication>(authentication_->currentIndex());
    if (user.authentication == Authentication::Ldap) {
        user.login = UserLogin::First;
        user.rotating = false;
    }
    user.connectionLimit = limit_->value();
    user.settings.clear();
    for (const QString &line : FieldBindings::linesOf(settings_->toPlainText()))
        user.settings.insert(line.section(u'=', 0, 0).trimmed(), line.section(u'=', 1).trimmed());
    user.adopt = adopt_->isChecked();
    return user;
}

QStringList UserDialog::outsideNetworks() const
{
    QStringList outside;
    for (const QString &text : FieldBindings::wordsOf(networks_->text())) {
        const std::optional<IpNetwork> network = parseNetworkOrAddress(text);
        if (network && network->base() == network->address && !isWithinClientNetworks(project_, *network))
            outside << QStringLiteral("%1/%2").arg(network->address.toString()).arg(network->prefix);
    }
    return outside;
}

QStringList UserDialog::addedNetworks() const
{
    return addNetworks_->isChecked() ? outsideNetworks() : QStringList();
}

void UserDialog::validateInput()
{
    const DatabaseUser entered = user();
    project_.postgres.users.at(index_) = entered;
    addNetworks_->setEnabled(!outsideNetworks().isEmpty());
    Project changed = project_;
    changed.postgres.clientNetworks += addedNetworks();
    const std::vector<Finding> findings = validate(changed);
    const auto first = std::ranges::find_if(findings, [this](const Finding &finding) {
        return finding.field.startsWith(QStringLiteral("postgres.users[%1]").arg(index_));
    });
    const bool isFound = first != findings.end();
    accept_->setEnabled(!isFound || first->severity != Severity::Problem);
    state_->setState(accept_->isEnabled() ? State::Warning : State::Problem);
    state_->setVisible(isFound && !entered.name.isEmpty());
    if (entered.name.isEmpty())
        message_->setText(tr("Access covers the present and future tables of a database."));
    else if (isFound)
        message_->setText(sentence(project_, first->text) + QStringLiteral(". ") + withFieldLabels(first->hint));
    else if (!mayUseHaproxy(entered) && !project_.withRole(Role::Haproxy).empty())
        message_->setText(
            mayUsePooler(project_, entered)
                ? tr("HAProxy hides the client's address, so this user connects through the pooler or to the members.")
                : tr("HAProxy hides the client's address, so this user connects directly to the members."));
    else
        message_->clear();
}

} // namespace howdah::ui
