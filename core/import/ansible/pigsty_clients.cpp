#include "core/import/ansible/pigsty_settings.h"

#include "core/import/client_rules.h"

#include <algorithm>

namespace howdah::importing {

namespace {

struct OrderedRule {
    qint64 order = 0;
    HbaLine line;
};

/// Expands pigsty's names for networks.
QStringList networksOf(const QString &address, const ValueReader &variables)
{
    if (address == QLatin1String("world"))
        return {QStringLiteral("all")};
    if (address != QLatin1String("intra") && address != QLatin1String("intranet"))
        return {address};
    const QStringList given = variables.texts(QStringLiteral("node_firewall_intranet"));
    return given.isEmpty() ? QStringList{QStringLiteral("10.0.0.0/8"), QStringLiteral("172.16.0.0/12"),
                                         QStringLiteral("192.168.0.0/16")}
                           : given;
}

/// A rule in the form {user, db, addr, auth}. Empty if it refers to pigsty's own hosts or roles, or cannot be read.
std::vector<HbaLine> aliasRule(const ValueReader &rule, const ValueReader &variables)
{
    static const QStringList own{QStringLiteral("local"), QStringLiteral("localhost"), QStringLiteral("admin"),
                                 QStringLiteral("infra"), QStringLiteral("cluster")};
    static const QStringList passwords{QStringLiteral("pwd"), QStringLiteral("sha"), QStringLiteral("ssl"),
                                       QStringLiteral("ssl-sha"), QStringLiteral("ssl-md5")};
    const auto column = [&](const char *key, const char *otherwise) {
        const QString name = QLatin1String(key);
        return rule.find(name).value == nullptr ? QString::fromLatin1(otherwise) : rule.text(name).value_or(QString());
    };
    const QString address = column("addr", "local");
    const QString user = column("user", "all");
    const QString database = column("db", "all");
    QString method = column("auth", "pwd");
    if (QStringList{address, user, database, method}.contains(QString()) || own.contains(address)
        || user.contains(QLatin1Char('$')))
        return {};
    const bool isTls = method.startsWith(QLatin1String("ssl")) || method == QLatin1String("cert");
    if (passwords.contains(method))
        method = QStringLiteral("scram-sha-256");
    else if (method == QLatin1String("deny"))
        method = QStringLiteral("reject");
    std::vector<HbaLine> lines;
    for (const QString &network : networksOf(address, variables))
        lines.push_back({QLatin1String(isTls ? "hostssl" : "host"), database, user, network, method, {}});
    return lines;
}

/// A project has the same rules on every member, so of a rule for one pg_role only a reject is imported.
std::vector<HbaLine> linesOfRule(const ValueReader &rule, const ValueReader &variables)
{
    const auto role = QStringLiteral("role");
    const bool isCommon =
        rule.accept(role, {QStringLiteral("common"), QStringLiteral("default")}) || rule.find(role).value == nullptr;
    const auto applies = [&](const HbaLine &line) { return isCommon || line.method == QLatin1String("reject"); };
    std::vector<HbaLine> lines;
    const std::vector<ForeignText> raw = rule.peekAll(QStringLiteral("rules"));
    for (const ForeignText &text : raw) {
        if (const std::optional<HbaLine> line = parseHbaLine(text.text); line && applies(*line)) {
            lines.push_back(*line);
            text.mark();
        }
    }
    if (!raw.empty())
        return lines;
    lines = aliasRule(rule.withoutMarking(), variables.withoutMarking());
    return !lines.empty() && applies(lines.front()) ? aliasRule(rule, variables) : std::vector<HbaLine>();
}

} // namespace

void takePigstyClients(const ValueReader &variables, Gathered &gathered)
{
    constexpr qint64 defaultOrder = 1000;
    const auto defaults = QStringLiteral("pg_default_hba_rules");
    std::vector<OrderedRule> ordered;
    for (const QString &list : {defaults, QStringLiteral("pg_hba_rules")}) {
        for (const ValueReader &rule : variables.maps(list)) {
            for (const HbaLine &line : linesOfRule(rule, variables))
                ordered.push_back({rule.number(QStringLiteral("order")).value_or(defaultOrder), line});
        }
    }
    std::stable_sort(ordered.begin(), ordered.end(), [](const auto &a, const auto &b) { return a.order < b.order; });
    std::vector<HbaLine> rules;
    rules.reserve(ordered.size());
    for (const OrderedRule &rule : ordered)
        rules.push_back(rule.line);
    // Pigsty's default rules allow application roles from the intranet.
    if (variables.find(defaults).value == nullptr) {
        const auto all = QStringLiteral("all");
        for (const QString &network : networksOf(QStringLiteral("intra"), variables))
            rules.insert(std::find_if(rules.begin(), rules.end(), rejectsEveryone),
                         {QStringLiteral("host"), all, all, network, QStringLiteral("scram-sha-256"), {}});
    }
    takeClientRules(rules, gathered);
}

} // namespace howdah::importing
