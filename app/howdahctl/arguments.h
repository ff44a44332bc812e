#pragma once

#include "app/howdahctl/command_line.h"
#include "app/usage/usage.h"
#include "core/base/home_path.h"

#include <CLI/CLI.hpp>
#include <QRegularExpression>

#include <ctime>

namespace howdah::ctl {

/// What a value is called in the help. Shells offer files, and of the others the names that the project has.
inline constexpr auto fileKind = usage::file;
inline constexpr auto projectKind = usage::projectFile;
inline constexpr auto memberKind = "MEMBER";
inline constexpr auto hostKind = "HOST";
inline constexpr auto databaseKind = "DATABASE";
inline constexpr auto secretKind = "SECRET";
inline constexpr auto pageKind = "PAGE";
inline constexpr auto timeKind = "TIME";
inline constexpr auto clusterKind = "NAME"; ///< typed by a person who has read what is lost, and offered by nobody

/// The heading of the options that many commands share. Help lists them last.
inline constexpr auto commonGroup = "Common options";

/// An unquoted Windows path loses its backslashes in the shell. As a secrets file, it would be created empty.
inline QString localPath(const char *option, const std::string &value)
{
    static const QRegularExpression mangled(QStringLiteral(R"(\A[A-Z]:[^\\/]+\z)"));
    const QString path = QString::fromStdString(value);
    if (mangled.match(path).hasMatch() && !QFileInfo::exists(path))
        throw CLI::ValidationError(
            option, value + " looks like a Windows path without its backslashes; put the path in single quotes");
    return expandHome(path);
}

/// CLI11 fills std::string; the rest of the program speaks QString.
class Arguments final {
public:
    CLI::Option *text(CLI::App *command, const char *name, QString &target, const char *help, const char *kind = "TEXT")
    {
        const bool isPath = std::string_view(kind) == fileKind || std::string_view(kind) == projectKind;
        const auto take = [&target, isPath, name](const std::string &value) {
            target = isPath ? localPath(name, value) : QString::fromStdString(value);
        };
        return command->add_option_function<std::string>(name, take, help)->type_name(kind);
    }

    /// For whoever logs in to hosts.
    void login(CLI::App *command, CommonOptions &options)
    {
        text(command, "--known-hosts", options.knownHostsFile, "Known hosts file (default: ~/.ssh/known_hosts)",
             fileKind)
            ->group(commonGroup);
        command
            ->add_flag("--accept-new-host-keys", options.acceptNewKeys,
                       "Accept and save unknown host keys without asking (a changed key is always an error)")
            ->group(commonGroup);
        command->add_flag("--no-input", options.noInput, "Never prompt; fail if input is required")->group(commonGroup);
    }

    void common(CLI::App *command, CommonOptions &options)
    {
        text(command, "project", options.projectFile, "Project file", projectKind)->required();
        text(command, "--secrets", options.secretsFile,
             "Secrets file to use instead of the keychain (JSON with mode 0600, or encrypted by the desktop app)",
             fileKind)
            ->group(commonGroup);
        login(command, options);
        // By the zone of the process: every time that people read follows it, and nothing else does.
        command
            ->add_flag_callback(
                "--utc",
                [] {
                    qputenv("TZ", "UTC");
                    tzset();
                },
                "Show times in UTC instead of the local time zone")
            ->group(commonGroup);
    }

    /// For every command that changes the cluster.
    void workflow(CLI::App *command, CommonOptions &options)
    {
        command->add_flag("--dry-run", options.dryRun, "Dry run: show the steps with their commands, and run nothing")
            ->group(commonGroup);
        command->add_flag("--full", options.full, "With --dry-run: also print the scripts and programs, once each")
            ->needs("--dry-run")
            ->group(commonGroup);
        command->add_flag("-v,--verbose", options.verbose, "Also show the output from the hosts")->group(commonGroup);
        text(command, "--journal", options.runLog,
             "Write the run log to this file (default: a new file in ~/.local/share/howdah/runs)", fileKind)
            ->group(commonGroup);
    }

    /// The only way to ask for JSON where -o names a file.
    static void jsonFlag(CLI::App *command, CommonOptions &options)
    {
        command
            ->add_flag_callback(
                "--json", [&options] { options.json = true; }, "Print the result as JSON")
            ->group(commonGroup);
    }

    static void output(CLI::App *command, CommonOptions &options)
    {
        command
            ->add_option_function<std::string>(
                "-o,--output", [&options](const std::string &form) { options.json = form == "json"; }, "Output format")
            ->check(CLI::IsMember({"text", "json"}))
            ->group(commonGroup);
        jsonFlag(command, options);
    }

    /// With -o json as well: for a command whose result a program may want to read.
    void commonWithOutput(CLI::App *command, CommonOptions &options)
    {
        common(command, options);
        output(command, options);
    }
};

} // namespace howdah::ctl
