#include "core/facts/member/requirements.h"

#include "core/facts/facts_text.h"
#include "core/facts/sections.h"
#include "core/tools/host_script.h"

#include <algorithm>

namespace howdah {

namespace {

Command checkingRequirements(const std::vector<Requirement> &requirements, const QString &binDir, const char *script,
                             const QStringList &arguments = {})
{
    QString input = QStringLiteral("bin\t%1\n").arg(binDir);
    for (const Requirement &one : requirements)
        input += QStringLiteral("check\t%1\t%2\t%3\t%4\n").arg(one.kind, one.name, one.setting, one.object);
    return Command::script(hostScript(script), arguments)
        .withInput(input.toUtf8())
        .shownAs(FactsText::tr("check for the libraries, locales, dictionaries and paths that the leader uses"));
}

} // namespace

std::optional<MemberFacts> parseMemberFacts(const QByteArray &output)
{
    if (output.trimmed().isEmpty())
        return std::nullopt;
    MemberFacts facts;
    for (const QByteArray &line : output.split('\n')) {
        const QByteArrayList fields = line.split('\t');
        const QByteArray &tag = fields.first();
        const auto field = [&](int index) { return text(fields.value(index)); };
        if (tag == "requirement" && fields.size() == 6)
            facts.requirements.push_back({field(2), field(3), field(4), field(5), field(1)});
        else if (tag == "unlogged")
            facts.unloggedTables << field(1);
        else if (tag == "unlogged-on-replica")
            facts.unloggedOnReplica << field(1);
        else if (tag == "database")
            facts.databases << field(1);
        else if (tag == "custom")
            facts.customSettings.insert(field(1), field(2));
        else if (tag == "map")
            facts.usedMaps << field(1);
        else if (tag == "ident")
            facts.identFile = Secret(QByteArray::fromHex(fields.value(1, "0a")));
        else if (tag == "base")
            facts.baseSettings = Secret(QByteArray::fromHex(fields.value(1)));
        else if (tag == "complete")
            facts.complete = true;
        else if (tag == "skipped")
            facts.skipped = true;
        else if (tag == "primary")
            facts.isPrimary = true;
        else if (tag == "programs")
            facts.binDir = field(1);
        else if (tag == "publication")
            facts.publications << field(1);
        else if (tag == "collation")
            facts.collations.push_back({field(1), field(2), field(3), field(4)});
    }
    facts.unloggedTables.sort();
    facts.unloggedOnReplica.sort();
    return facts;
}

std::vector<Requirement> requirementsFor(const MemberFacts &leader, bool hasData)
{
    std::vector<Requirement> requirements = leader.requirements;
    std::erase_if(requirements, [&](const Requirement &one) {
        return one.found.isEmpty() || (hasData && one.kind == QLatin1String("tablespace"));
    });
    return requirements;
}

Result<std::vector<Requirement>> probeRequirements(const std::vector<Requirement> &requirements, const QString &binDir,
                                                   Transport &transport, const std::stop_token &stop)
{
    if (requirements.empty())
        return requirements;
    const Result<CommandOutput> output =
        transport.run(checkingRequirements(requirements, binDir, "probe_requirements.sh"), stop);
    if (!output)
        return fail(output.error());
    std::vector<Requirement> results = parseMemberFacts(output->out).value_or(MemberFacts()).requirements;
    if (output->status != 0 || results.size() != requirements.size())
        return fail(
            ErrorKind::RemoteExit,
            FactsText::tr("could not check the libraries, locales, dictionaries and paths that the leader uses"), {},
            text(output->err).trimmed());
    return results;
}

void takeLeadersRequirements(MemberFacts &replica, const MemberFacts &leader, Transport &transport,
                             const std::stop_token &stop)
{
    if (!replica.skipped || replica.isPrimary || leader.skipped)
        return;
    std::vector<Requirement> wanted = leader.requirements;
    std::erase_if(wanted, [&](const Requirement &one) {
        return !one.object.startsWith(QLatin1String("database "))
               || std::ranges::any_of(replica.requirements, [&](const Requirement &own) {
                      return own.kind == one.kind && own.name == one.name;
                  });
    });
    const Result<std::vector<Requirement>> probed = probeRequirements(wanted, replica.binDir, transport, stop);
    replica.skipped = false;
    replica.complete = probed.has_value();
    if (probed)
        replica.requirements.insert(replica.requirements.end(), probed->begin(), probed->end());
}

Command verifyRequirements(const std::vector<Requirement> &requirements, const QString &binDir)
{
    const auto icu = std::ranges::find(requirements, QStringLiteral("icu"), &Requirement::kind);
    return checkingRequirements(requirements, binDir, "verify_requirements.sh",
                                {icu == requirements.end() ? QString() : icu->found});
}

} // namespace howdah
