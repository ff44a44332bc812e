#pragma once

#include "core/remote/transport.h"
#include "tests/support/source_path.h"

#include <QFile>

namespace howdah::test {

/// Answers the fact script as a host of the lab did, but that its cluster lets in one single address.
class RecordedMember final : public Transport {
public:
    explicit RecordedMember(const QString &file) : file_(file) {}
    Result<CommandOutput> run(const Command &, std::stop_token, const OutputSink &) override
    {
        QFile file(sourcePath(QStringLiteral("/tests/cases/facts/hosts/") + file_));
        if (!file.open(QIODevice::ReadOnly))
            return fail(ErrorKind::Io, file.errorString());
        const QByteArray rules =
            R"("pg_hba": ["host all replicator,rewinder all reject", "host all all 192.0.2.20/32 scram-sha-256"])";
        return CommandOutput{0, file.readAll().replace(R"("use_pg_rewind": true)", rules), {}};
    }
    Result<> reconnect(std::chrono::seconds, std::stop_token) override { return {}; }

private:
    QString file_;
};

} // namespace howdah::test
