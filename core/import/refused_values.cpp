#include "core/import/project_values.h"

#include "core/import/client_rules.h"
#include "core/import/import_text.h"
#include "core/project/secret_parameters.h"
#include "core/project/validation.h"

#include <QRegularExpression>

#include <algorithm>

namespace howdah::importing {

namespace {

/// What a finding speaks of: "postgres.hba[2]" is number 2 of "postgres.hba".
struct Place {
    QString list;
    int index = -1;
};

Place placeInList(const QString &field)
{
    static const QRegularExpression form(QStringLiteral(R"(\A([a-z_.]+)\[([0-9]+)\]\z)"));
    const QRegularExpressionMatch match = form.match(field);
    return match.hasMatch() ? Place{match.captured(1), match.captured(2).toInt()} : Place();
}

/// A finding does not always quote the rule of pg_hba.conf that it refers to.
QString fieldLabel(const QString &field, const PostgresSettings &postgres)
{
    const Place place = placeInList(field);
    const std::optional<HbaLine> rule =
        place.list == QLatin1String("postgres.hba") ? parseHbaLine(postgres.hba.value(place.index)) : std::nullopt;
    return rule ? QStringLiteral("%1 (%2)").arg(place.list, ruleLabel(*rule)) : field.section(QLatin1Char('['), 0, 0);
}

} // namespace

void leaveOutRefused(Gathered &gathered)
{
    const auto parameter = QStringLiteral("postgres.parameters.");
    PostgresSettings &postgres = gathered.project.postgres;
    const std::vector<std::pair<QString, QStringList *>> lists{
        {QStringLiteral("postgres.hba"), &postgres.hba},
        {QStringLiteral("postgres.client_networks"), &postgres.clientNetworks},
        {QStringLiteral("postgres.extensions"), &postgres.extensions},
    };
    // First, because a finding can quote the value.
    if (const QStringList secret = removeSecretParameters(gathered.project); !secret.isEmpty())
        gathered.notes << secretParametersNote(secret);
    QStringList decided;
    std::vector<std::pair<QStringList *, int>> gone;
    for (const Finding &finding : validate(gathered.project)) {
        if (finding.severity != Severity::Problem)
            continue;
        const Place place = placeInList(finding.field);
        const auto list =
            std::find_if(lists.begin(), lists.end(), [&](const auto &one) { return one.first == place.list; });
        const QString name = finding.field.mid(parameter.size());
        if (finding.rule == QLatin1String("parameter-owned"))
            decided << name;
        else if (finding.field.startsWith(parameter) || list != lists.end())
            gathered.notes << ImportText::tr("Not imported into %1: %2. %3")
                                  .arg(fieldLabel(finding.field, postgres), finding.text, finding.hint);
        if (finding.field.startsWith(parameter))
            postgres.parameters.remove(name);
        else if (list != lists.end())
            gone.emplace_back(list->second, place.index);
    }
    // From the end, so that the numbers stay right; a value may have been refused twice.
    std::sort(gone.begin(), gone.end(), std::greater<>());
    gone.erase(std::unique(gone.begin(), gone.end()), gone.end());
    for (const auto &[list, index] : gone)
        list->removeAt(index);
    if (!decided.isEmpty())
        gathered.notes << ImportText::tr("Parameters managed by Howdah were not imported: %1.")
                              .arg(decided.join(QStringLiteral(", ")));
}

} // namespace howdah::importing
