#include "core/import/import.h"
#include "core/project/file/project_file.h"
#include "core/project/validation.h"
#include "tests/fuzz/bytes.h"

// The input is one file or several, with a line of dashes between them. What is imported can be written and read again.

extern "C" int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    using namespace howdah;
    const QByteArray border = "\n---8<---\n";
    const QByteArray bytes = fuzz::bytes(data, size);
    std::vector<importing::ForeignFile> files;
    for (qsizetype at = 0; at <= bytes.size() && files.size() < 4;) {
        const qsizetype end = bytes.indexOf(border, at);
        files.push_back({QStringLiteral("file%1").arg(files.size() + 1), bytes.mid(at, end < 0 ? -1 : end - at)});
        at = end < 0 ? bytes.size() + 1 : end + border.size();
    }
    const Result<ImportedProject> imported = importTexts(files);
    if (!imported)
        return 0;
    (void)validate(imported->project);
    const Result<Project> again = parseProject(formatProject(imported->project), QStringLiteral("fuzz.howdah"));
    fuzz::require(again && *again == imported->project);
    return 0;
}
