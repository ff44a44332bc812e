#include "app/howdahctl/commands/manual_command.h"

#include "app/howdahctl/exit_code.h"
#include "app/howdahctl/terminal/console.h"

#include "core/manual/manual.h"
#include "core/project/near_words.h"

#include <memory>

namespace howdah::ctl {

namespace {

int listManualPages()
{
    for (const QString &page : manualPages())
        print(page.leftJustified(22) + manualTitle(page));
    return Success;
}

/// False: no section has these words.
bool printSections(const QString &words)
{
    constexpr std::size_t limit = 20;
    const std::vector<ManualSection> sections = searchManual(words.split(u' ', Qt::SkipEmptyParts));
    for (std::size_t i = 0; i < std::min(sections.size(), limit); ++i)
        print(sections[i].page.leftJustified(22) + sections[i].heading);
    if (sections.size() > limit)
        tell(QStringLiteral("%1 more sections match. Add a word to narrow the search.").arg(sections.size() - limit));
    return !sections.empty();
}

int searchPages(const QString &words)
{
    if (printSections(words))
        return Success;
    tell(QStringLiteral("howdahctl: no section of the manual contains \"%1\"").arg(words));
    return Failed;
}

/// `link` is a page's name, or the target of a link in the manual: "recovery.md#all-data-is-lost" is one section.
int printManualPage(const QString &link)
{
    const QString page = link.section(u'#', 0, 0).section(QLatin1String(".md"), 0, 0);
    if (manualPages().contains(page)) {
        const QString section = manualSectionText(page, link.section(u'#', 1));
        for (const QString &line : (section.isEmpty() ? manualText(page) : section).trimmed().split(u'\n'))
            print(line);
        return Success;
    }
    if (page == link && printSections(link))
        return Success;
    const QString near = nearestWord(page, manualPages());
    return report({ErrorKind::Usage,
                   QStringLiteral("the manual has no page \"%1\"").arg(link),
                   near.isEmpty() ? QStringLiteral("run howdahctl manual for a list of pages")
                                  : QStringLiteral("did you mean \"%1\"?").arg(near),
                   {}});
}

} // namespace

void addManualCommand(CLI::App &app, Arguments &arguments, int &code)
{
    const auto page = std::make_shared<QString>();
    CLI::App *command = app.add_subcommand("manual", "List the pages of the manual, print one, or search them");
    arguments.text(command, "page", *page, "Page or section to print, such as recovery or alerts#no-leader", pageKind);
    const auto words = std::make_shared<QString>();
    arguments.text(command, "--search", *words, "List the sections that contain all of these words")->excludes("page");
    command->footer("The pages are Markdown. To follow a link, pass its target as the page. A word that names no page "
                    "is searched for.");
    command->callback([page, words, &code] {
        code = !words->isEmpty() ? searchPages(*words) : page->isEmpty() ? listManualPages() : printManualPage(*page);
    });
}

} // namespace howdah::ctl
