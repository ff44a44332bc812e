#include "core/project/hba_line.h"
#include "core/project/network_address.h"
#include "core/project/rules/rules.h"

#include <QRegularExpression>
#include <QSet>

#include <algorithm>

namespace howdah::rules {

namespace {

// A server whose pg_hba.conf has one line that it does not take goes on with the old rules, and does not start again.

const QStringList &types()
{
    static const QStringList known{QStringLiteral("local"), QStringLiteral("host"), QStringLiteral("hostssl"),
                                   QStringLiteral("hostnossl")};
    return known;
}

/// Each with the options that it takes; all take clientcert over TLS.
const QMap<QString, QStringList> &methods()
{
    const QString map = QStringLiteral("map");
    static const QMap<QString, QStringList> known{
        {QStringLiteral("scram-sha-256"), {}},
        {QStringLiteral("md5"), {}},
        {QStringLiteral("password"), {}},
        {QStringLiteral("reject"), {}},
        {QStringLiteral("trust"), {}},
        {QStringLiteral("peer"), {map}},
        {QStringLiteral("ident"), {map}},
        {QStringLiteral("cert"), {map, QStringLiteral("clientname")}},
        {QStringLiteral("gss"), {map, QStringLiteral("include_realm"), QStringLiteral("krb_realm")}},
        {QStringLiteral("pam"), {QStringLiteral("pamservice"), QStringLiteral("pam_use_hostname")}},
        {QStringLiteral("ldap"),
         {QStringLiteral("ldapserver"), QStringLiteral("ldapport"), QStringLiteral("ldapscheme"),
          QStringLiteral("ldaptls"), QStringLiteral("ldapprefix"), QStringLiteral("ldapsuffix"),
          QStringLiteral("ldapbasedn"), QStringLiteral("ldapsearchattribute"), QStringLiteral("ldapsearchfilter"),
          QStringLiteral("ldapurl")}},
    };
    return known;
}

QStringList optionNames(const HbaLine &line)
{
    QStringList names;
    for (const QString &option : line.options)
        names << option.section(QLatin1Char('='), 0, 0).remove(QLatin1Char('"'));
    return names;
}

bool hasAny(const QStringList &names, std::initializer_list<const char *> wanted)
{
    return std::any_of(wanted.begin(), wanted.end(),
                       [&](const char *name) { return names.contains(QLatin1String(name)); });
}

QString addressFault(const QString &address)
{
    static const QSet<QString> words{QStringLiteral("all"), QStringLiteral("samehost"), QStringLiteral("samenet")};
    const QString first = address.section(QLatin1Char(' '), 0, 0);
    if (words.contains(address) || parseIpNetwork(address) || first != address)
        return {};
    if (const std::optional<QHostAddress> one = parseIpAddress(address))
        return Text::tr("For a single address, write %1/%2.").arg(address).arg(addressBits(*one));
    const QString name = address.startsWith(QLatin1Char('.')) ? address.mid(1) : address;
    static const QRegularExpression numbers(QStringLiteral(R"(\A[0-9./:]+\z)"));
    return isHostName(name) && !numbers.match(address).hasMatch()
               ? QString()
               : Text::tr("Use a network in CIDR notation, such as 10.1.0.0/16 or fd00:1::/32, or the keyword all.");
}

bool isName(const QString &address)
{
    return !address.isEmpty() && address != QLatin1String("all") && !address.startsWith(QLatin1String("same"))
           && !parseIpNetwork(address) && !address.contains(QLatin1Char(' '));
}

/// Why PostgreSQL would not take the method here; "" = it would.
QString methodFault(const HbaLine &line)
{
    const bool local = line.type == QLatin1String("local");
    const bool tls = line.type == QLatin1String("hostssl");
    if (line.method == QLatin1String("peer") && !local)
        return Text::tr("peer authentication is only supported for connection type local.");
    if (line.method == QLatin1String("gss") && local)
        return Text::tr("gss authentication is not supported for connection type local.");
    if (line.method == QLatin1String("cert") && !tls)
        return Text::tr("cert authentication requires TLS. Use connection type hostssl.");
    const QStringList names = optionNames(line);
    const bool prefix = hasAny(names, {"ldapprefix", "ldapsuffix"});
    const bool search = hasAny(names, {"ldapbasedn", "ldapsearchattribute", "ldapsearchfilter"});
    const bool url = names.contains(QLatin1String("ldapurl"));
    if (line.method == QLatin1String("ldap") && (prefix ? search || url : !url && !hasAny(names, {"ldapbasedn"})))
        return Text::tr("ldap authentication requires either ldapprefix and ldapsuffix (simple bind), or ldapbasedn or "
                        "ldapurl (search+bind).");
    if (hasAny(names, {"ldapsearchattribute"}) && hasAny(names, {"ldapsearchfilter"}))
        return Text::tr("Use either ldapsearchattribute or ldapsearchfilter, not both.");
    return {};
}

QString optionFault(const HbaLine &line)
{
    static const QRegularExpression form(QStringLiteral(R"(\A"?[a-z_]+=.+\z)"));
    static const QSet<QString> clientCertificates{QStringLiteral("clientcert=verify-ca"),
                                                  QStringLiteral("clientcert=verify-full")};
    for (const QString &option : line.options) {
        const QString name = option.section(QLatin1Char('='), 0, 0).remove(QLatin1Char('"'));
        const bool certificate = clientCertificates.contains(option) && line.type == QLatin1String("hostssl")
                                 && line.method != QLatin1String("cert");
        if (!form.match(option).hasMatch() || (!certificate && !methods().value(line.method).contains(name)))
            return option;
    }
    return {};
}

void checkLine(const QString &text, const QString &field, Findings &findings)
{
    static const QRegularExpression control(QStringLiteral(R"([\x00-\x1F\x7F])"));
    const QString example = Text::tr("Write TYPE DATABASE USER ADDRESS METHOD, such as "
                                     "\"hostssl app reports 10.1.0.0/16 scram-sha-256\".");
    const std::optional<HbaLine> line = parseHbaLine(text);
    if (control.match(text).hasMatch() || text.count(QLatin1Char('"')) % 2 != 0 || !line) {
        findings.problem("hba", field, Text::tr("\"%1\" is not a valid pg_hba.conf line").arg(text.simplified()),
                         example);
        return;
    }
    const auto refuse = [&](const QString &what, const QString &hint) { findings.problem("hba", field, what, hint); };
    const QStringList options = optionNames(*line);
    if (!types().contains(line->type))
        refuse(Text::tr("invalid connection type \"%1\"").arg(line->type),
               Text::tr("Valid values: %1.").arg(types().join(QStringLiteral(", "))));
    else if (const QString fault = line->address.isEmpty() ? QString() : addressFault(line->address); !fault.isEmpty())
        refuse(Text::tr("invalid client address \"%1\"").arg(line->address), fault);
    else if (line->method == QLatin1String("radius") || hasAny(options, {"ldapbindpasswd", "radiussecrets"}))
        refuse(Text::tr("the rule requires a secret, which must not be stored in the project file"),
               Text::tr("Use a method that needs no secret, such as ldap with ldapprefix and ldapsuffix."));
    else if (!methods().contains(line->method))
        refuse(Text::tr("invalid authentication method \"%1\"").arg(line->method),
               Text::tr("Valid values: %1.").arg(QStringList(methods().keys()).join(QStringLiteral(", "))));
    else if (const QString method = methodFault(*line); !method.isEmpty())
        refuse(Text::tr("invalid use of authentication method %1 in \"%2\"").arg(line->method, text), method);
    else if (const QString option = optionFault(*line); !option.isEmpty())
        refuse(
            Text::tr("option \"%1\" is not valid for authentication method %2 in this rule").arg(option, line->method),
            Text::tr("Write options as NAME=VALUE. The PostgreSQL manual lists the options of each method."));
    else if (line->method == QLatin1String("trust"))
        findings.warning("hba-trust", field, Text::tr("\"%1\" allows connections without a password").arg(text),
                         Text::tr("Use scram-sha-256."));
    else if (line->method != QLatin1String("reject") && line->address.endsWith(QLatin1String("/0")))
        findings.warning("hba-everywhere", field, Text::tr("\"%1\" allows connections from every address").arg(text),
                         Text::tr("Name the networks of the clients instead."));
    else if (isName(line->address))
        findings.warning("hba-name", field,
                         Text::tr("%1 is a host name: PostgreSQL does a reverse DNS lookup of each client address and "
                                  "rejects clients that have no DNS entry")
                             .arg(line->address),
                         Text::tr("Use an IP address or a network."));
}

} // namespace

void checkHba(const Project &project, Findings &findings)
{
    const QStringList &lines = project.postgres.hba;
    for (qsizetype i = 0; i < lines.size(); ++i)
        checkLine(lines[i], QStringLiteral("postgres.hba[%1]").arg(i), findings);
}

} // namespace howdah::rules
