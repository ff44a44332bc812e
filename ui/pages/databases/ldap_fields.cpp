#include "ui/pages/databases/ldap_fields.h"

#include "core/project/required_secrets.h"
#include "ui/document/secrets/secret_field.h"
#include "ui/pages/databases/users_page.h"
#include "ui/widgets/forms/file_field.h"

namespace howdah::ui {

void addLdapFields(Form *form, Workspace &workspace, FieldBindings &bindings)
{
    const QString step = UsersPage::tr("Change the LDAP settings");
    const auto field = [](const char *key) { return QStringLiteral("postgres.ldap.") + QLatin1String(key); };
    const auto addText = [&](const char *key, const QString &label, QString LdapSettings::*value, const QString &help) {
        auto *edit = new QLineEdit;
        form->addField(field(key), label, edit, help);
        bindings.bind(
            edit, field(key), step, [value](auto &project) -> auto & { return project.postgres.ldap.*value; });
    };

    auto *servers = new QLineEdit;
    form->addField(field("servers"), UsersPage::tr("LDAP servers"), servers,
                   UsersPage::tr("For users whose login is LDAP. Separate them with commas."));
    bindings.bindWords(
        servers, field("servers"), step, [](auto &project) -> auto & { return project.postgres.ldap.servers; });

    auto *encryption = new QComboBox;
    encryption->addItem(QStringLiteral("LDAPS"), static_cast<int>(LdapEncryption::Ldaps));
    encryption->addItem(QStringLiteral("StartTLS"), static_cast<int>(LdapEncryption::StartTls));
    encryption->addItem(UsersPage::tr("None"), static_cast<int>(LdapEncryption::None));
    form->addField(field("encryption"), UsersPage::tr("LDAP encryption"), encryption);
    bindings.bind(
        encryption, field("encryption"), step,
        [](auto &project) -> auto & { return project.postgres.ldap.encryption; });

    auto *port = new QSpinBox;
    port->setRange(0, 65535);
    port->setSpecialValueText(UsersPage::tr("standard"));
    form->addField(field("port"), UsersPage::tr("LDAP port"), port);
    bindings.bind(
        port, field("port"), step, [](auto &project) -> auto & { return project.postgres.ldap.port; });

    auto *authority =
        new FileField(UsersPage::tr("CA of the LDAP servers"), UsersPage::tr("Certificates (*.pem *.crt)"));
    form->addField(field("ca_file"), UsersPage::tr("CA of the LDAP servers"), authority,
                   UsersPage::tr("Only if the members do not trust it already."));
    bindings.bind(
        authority->edit(), field("ca_file"), step,
        [](auto &project) -> auto & { return project.postgres.ldap.caFile; });

    addText("base_dn", UsersPage::tr("Base DN"), &LdapSettings::baseDn, {});
    addText("filter", UsersPage::tr("Search filter"), &LdapSettings::filter,
            UsersPage::tr("For Active Directory: (sAMAccountName=$username)"));
    addText("bind_dn", UsersPage::tr("Bind DN"), &LdapSettings::bindDn,
            UsersPage::tr("Leave it empty for an anonymous search."));
    const QString secret = QLatin1String(secret_name::ldapBind);
    form->addField(secret, UsersPage::tr("Bind password"), new SecretField(workspace.vault, secret));
    bindings.follow([form, secret](const Project &project) {
        form->setFieldVisible(secret, !project.postgres.ldap.bindDn.isEmpty());
    });
}

} // namespace howdah::ui
