// A plan speaks the language of the program, and does the same to the hosts in every one.

#include "core/workflow/update/update.h"
#include "tests/support/source_path.h"
#include "tests/unit/plan/plan_text.h"
#include "tests/unit/plan/scenarios.h"

#include <gmock/gmock.h>

#include <QCoreApplication>
#include <QFile>
#include <QHash>
#include <QRegularExpression>
#include <QTranslator>
#include <QXmlStreamReader>

namespace howdah::test::plan_language_test {
namespace {

using test::fullProject;
using test::Scenario;
using test::scenarios;
using test::Simulation;
using test::sourcePath;
using test::summariesOf;
using testing::HasSubstr;

/// The program speaks German while this lives. It reads the source of the translations: the compiled one is the window's.
class InGerman : public QTranslator {
public:
    InGerman()
    {
        // Before it is installed: Qt asks for translations while it reads.
        static const QHash<QString, QString> once = readTexts();
        texts_ = once;
        QCoreApplication::installTranslator(this);
    }

    [[nodiscard]] bool isEmpty() const override { return false; }

    QString translate(const char *context, const char *source, const char *, int) const override
    {
        return texts_.value(QString::fromUtf8(context) + '\n' + QString::fromUtf8(source));
    }

private:
    QHash<QString, QString> texts_;

    static QHash<QString, QString> readTexts()
    {
        QFile file(sourcePath("/resources/i18n/howdah_de.ts"));
        EXPECT_TRUE(file.open(QIODevice::ReadOnly));
        QHash<QString, QString> texts;
        QString context;
        QString source;
        for (QXmlStreamReader xml(&file); !xml.atEnd();) {
            if (xml.readNext() != QXmlStreamReader::StartElement)
                continue;
            if (xml.name() == QLatin1String("name"))
                context = xml.readElementText();
            else if (xml.name() == QLatin1String("source"))
                source = xml.readElementText();
            else if (xml.name() == QLatin1String("translation"))
                texts.insert(context + '\n' + source, xml.readElementText(QXmlStreamReader::SkipChildElements));
        }
        return texts;
    }
};

template <typename Make> Plan inGerman(const Make &make)
{
    const InGerman german;
    return make();
}

/// All that reaches a host, or decides when it does.
std::string deedsOf(const Plan &plan)
{
    QStringList lines{QString::number(plan.blocked.size())};
    const auto add = [&](const Command &command) {
        lines << command.user() << command.unit() << command.argv() << QString::fromLatin1(command.input());
    };
    for (const Step &step : plan.steps) {
        lines << step.id << step.host << step.needs;
        for (const StepQuorum &quorum : step.quorums)
            lines << quorum.of << QString::number(quorum.atLeast);
        for (const Change &change : step.changes)
            std::for_each(change.commands.begin(), change.commands.end(), add);
        if (step.diagnose)
            add(*step.diagnose);
    }
    return lines.join('\n').toStdString();
}

/// What a person reads of the plan, where it holds words that only English has.
std::string englishIn(const Plan &plan)
{
    static const QRegularExpression english(QStringLiteral(
        R"((?<![-/.\w])(the|and|is|are|not|with|this|that|from|has|its|for|to|of|on|until|write|Create|Change|Install)(?![-/.\w]))"));
    QStringList texts;
    for (const Error &error : plan.blocked)
        texts << error.what << error.hint;
    for (const Step &step : plan.steps) {
        texts << step.title << step.restarts();
        for (const Change &change : step.changes) {
            texts << change.summary;
            for (const Command &command : change.commands)
                texts << command.label();
        }
        for (const Note &note : step.notes())
            texts << note.what << note.hint;
        for (const Loss &loss : step.losses())
            texts << loss.what;
    }
    return texts.filter(english).join('\n').toStdString();
}

TEST(PlanLanguage, titles_and_summaries_are_german)
{
    const Simulation simulation(fullProject());
    const Plan plan = inGerman([&] { return simulation.plan(); });
    ASSERT_NE(plan.find("pg1/disks"), nullptr);
    EXPECT_EQ(plan.find("pg1/disks")->title.toStdString(), "Festplatten vorbereiten");
    EXPECT_THAT(summariesOf(plan, "pg1/disks").toStdString(),
                HasSubstr("mit xfs formatieren und unter /data1 einhängen"));
}

TEST(PlanLanguage, a_refusal_and_its_hint_are_german)
{
    Simulation simulation(fullProject());
    simulation.facts.remove("pg2");
    const Plan plan = inGerman([&] { return simulation.plan(); });
    ASSERT_EQ(plan.blocked.size(), 1U);
    EXPECT_EQ(plan.blocked.front().what.toStdString(),
              "kann keinen Plan erstellen: Von pg2 konnten keine Informationen erfasst werden");
    EXPECT_EQ(plan.blocked.front().hint.toStdString(),
              "machen Sie den Host erreichbar oder entfernen Sie ihn aus dem Projekt");
}

TEST(PlanLanguage, hosts_get_the_same_and_people_read_no_english)
{
    for (const Scenario &scenario : scenarios()) {
        SCOPED_TRACE(scenario.name);
        const Simulation simulation = scenario.make();
        const auto deploy = [&] { return simulation.plan(); };
        const auto update = [&] { return planUpdate(simulation.project, simulation.facts, simulation.inputs, true); };
        for (const auto &make : std::vector<std::function<Plan()>>{deploy, update}) {
            const Plan german = inGerman(make);
            EXPECT_EQ(deedsOf(german), deedsOf(make()));
            EXPECT_EQ(englishIn(german), "");
        }
    }
}

TEST(PlanLanguage, flags_tell_what_nobody_can_read_off_the_words)
{
    for (const Scenario &scenario : scenarios()) {
        for (const Step &step : scenario.make().plan().steps) {
            SCOPED_TRACE(scenario.name + ": " + step.id.toStdString());
            EXPECT_EQ(step.startsFirstLeader, step.title.endsWith("as leader"));
            for (const Change &change : step.changes) {
                const bool namesFiles = change.summary.startsWith("Create /") || change.summary.startsWith("Change /");
                EXPECT_EQ(change.onlyWritesFiles, namesFiles && !change.diffs.empty());
            }
        }
    }
}

} // namespace
} // namespace howdah::test::plan_language_test
