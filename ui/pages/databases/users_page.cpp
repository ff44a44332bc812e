#include "ui/pages/databases/users_page.h"

#include "core/base/moment.h"
#include "core/project/file/customized_keys.h"
#include "core/workflow/users/unmanaged.h"
#include "ui/document/databases_field.h"
#include "ui/document/field_bindings.h"
#include "ui/document/finding_messages.h"
#include "ui/pages/databases/access_check.h"
#include "ui/pages/databases/ldap_fields.h"
#include "ui/pages/databases/user_table.h"
#include "ui/theme/fonts.h"
#include "ui/widgets/inline_question.h"
#include "ui/widgets/text.h"

#include <QPushButton>
#include <QVBoxLayout>

#include <algorithm>
#include <span>

namespace howdah::ui {

namespace {

QPlainTextEdit *rulesEditor(int lines)
{
    auto *editor = new QPlainTextEdit;
    editor->setFont(codeFont());
    editor->setTabChangesFocus(true);
    editor->setLineWrapMode(QPlainTextEdit::NoWrap);
    editor->setFixedHeight(lines * QFontMetrics(codeFont()).lineSpacing() + 28);
    return editor;
}

} // namespace

UsersPage::UsersPage(Workspace &workspace, QWidget *parent)
    : FormPage(tr("Databases"), {}, parent),
      workspace_(workspace),
      bindings_(new FieldBindings(workspace.document, this)),
      live_(new LiveAccess(workspace, this)),
      databases_(new DatabasesField(workspace.document)),
      status_(mutedLabel()),
      refresh_(new QPushButton(tr("Refresh"))),
      findings_(new QVBoxLayout),
      rules_(rulesEditor(12))
{
    setTitle({}); // the tab has it
    setAccessibleName(tr("Databases and users"));
    Form *databases = addForm(tr("Databases"));
    databases->addWideField(QStringLiteral("postgres.databases"), databases_);
    auto *isPrivate = new QCheckBox(tr("The project's databases admit &only their owners and users"));
    const auto privateField = QStringLiteral("postgres.private_databases");
    databases->addWideField(privateField, isPrivate);
    bindings_->bind(
        isPrivate, privateField, tr("Change who may connect"),
        [](auto &project) -> auto & { return project.postgres.privateDatabases; });

    Form *users = addForm(tr("Users"));
    auto *table = new UserTable(workspace, *live_);
    users->addWideField(QStringLiteral("postgres.users"), table);
    users->addWide(makeLiveRows());

    addRuleFields(advanced(tr("Access rules")));
    addLdapFields(advanced(QStringLiteral("LDAP")), workspace, *bindings_);
    addSide(new AccessCheck(workspace, *live_));

    const auto readIfShown = [this] {
        if (isVisible())
            live_->read();
    };
    connect(table, &UserTable::applyRequested, this, &UsersPage::applyRequested);
    connect(table, &UserTable::adoptionRequested, this, [this](const QString &login) { adopt(login, false); });
    connect(databases_, &DatabasesField::adoptionRequested, this, [this](const QString &name) { adopt(name, true); });
    connect(refresh_, &QPushButton::clicked, live_, &LiveAccess::read);
    connect(&workspace.deployment, &Run::finished, this, readIfShown);
    connect(&workspace.operations, &Operations::ended, this, readIfShown);
    connect(&workspace.monitor, &ClusterMonitor::changed, this, [this, readIfShown] {
        if (workspace_.hasServed() && !live_->reading() && !live_->isReading() && !workspace_.isBusy())
            readIfShown();
    });
    connect(live_, &LiveAccess::changed, this, &UsersPage::showLiveState);
    connect(&workspace.document, &ProjectDocument::changed, this, &UsersPage::showMessages);
    showMessages();
}

QWidget *UsersPage::makeLiveRows()
{
    auto *rows = new QWidget;
    auto *column = new QVBoxLayout(rows);
    column->setContentsMargins(0, 0, 0, 0);
    auto *line = new QHBoxLayout;
    status_->setWordWrap(true);
    line->addWidget(status_, 1);
    line->addWidget(refresh_);
    column->addLayout(findings_);
    column->addLayout(line);
    return rows;
}

void UsersPage::addRuleFields(Form *form)
{
    const auto field = QStringLiteral("postgres.hba");
    QPlainTextEdit *own = rulesEditor(3);
    form->addField(field, tr("Further rules"), own,
                   tr("Lines of pg_hba.conf. They follow the rules of users that have networks or LDAP."));
    bindings_->bindLines(
        own, field, tr("Change the access rules"), [](auto &project) -> auto & { return project.postgres.hba; });
    rules_->setReadOnly(true);
    rules_->setAccessibleName(tr("Effective rules"));
    form->addWide(boldLabel(rules_->accessibleName()));
    form->addWide(rules_);
}

void UsersPage::showEvent(QShowEvent *event)
{
    FormPage::showEvent(event);
    if (!event->spontaneous())
        live_->read();
    showLiveState();
}

void UsersPage::showMessages()
{
    const Project &project = workspace_.document.project();
    setFieldStates(messagesOf(project, workspace_.document.openFindings()), customizedKeys(project));
    showLiveState();
}

void UsersPage::showLiveState()
{
    if (!isVisible())
        return;
    const LiveAccess::Reading access = effectiveAccess(workspace_, *live_);
    const AccessReport &report = access.report;
    QStringList lines = QStringList{QStringLiteral("# PostgreSQL")} + report.rules;
    if (!report.poolerRules.isEmpty())
        lines << QString() << QStringLiteral("# PgBouncer") << report.poolerRules;
    if (const QString text = lines.join(u'\n'); text != rules_->toPlainText())
        rules_->setPlainText(text);
    refresh_->setVisible(workspace_.hasServed());
    refresh_->setEnabled(!live_->isReading());
    status_->setText(live_->isReading()       ? tr("Reading the cluster…")
                     : !access.when.isValid() ? tr("Changes take effect with the next deployment.")
                     : !report.failures.isEmpty()
                         ? tr("Could not read %1: %2")
                               .arg(report.failures.keys().join(QStringLiteral(", ")), report.failures.first().what)
                         : tr("Sessions and privileges as of %1.").arg(clockText(access.when, access.when)));
    while (QLayoutItem *item = findings_->takeAt(0)) {
        item->widget()->hide();
        item->widget()->deleteLater();
        delete item;
    }
    constexpr std::size_t shown = 10;
    for (const AccessFinding &finding : std::span(report.findings).first(std::min(shown, report.findings.size()))) {
        auto *card = new InlineQuestion(Tone::Warn);
        card->setDetail(findingText(finding));
        card->setHeadline(finding.subject);
        if (isRepairable(finding))
            connect(card->addButton(tr("Repair…")), &QPushButton::clicked, this,
                    [this, subject = finding.subject] { Q_EMIT repairRequested(subject); });
        findings_->addWidget(card);
    }
    if (report.findings.size() > shown)
        findings_->addWidget(mutedLabel(tr("%1 more not shown").arg(report.findings.size() - shown)));
    databases_->setCluster(access.when.isValid() && report.logins ? std::optional(report.owners) : std::nullopt);
}

void UsersPage::adopt(const QString &name, bool isDatabase)
{
    const Unmanaged item{name, isDatabase ? effectiveAccess(workspace_, *live_).report.owners.value(name) : QString()};
    Secrets secrets = workspace_.vault.secrets();
    keepOwnerPassword(workspace_.document.project(), item, secrets);
    secrets.removeIf([&](const Secrets::iterator &one) { return workspace_.vault.secrets().contains(one.key()); });
    workspace_.vault.set(secrets);
    workspace_.document.edit(tr("Add to the project"), {}, [&](Project &project) { addToProject(project, item); });
}

} // namespace howdah::ui
