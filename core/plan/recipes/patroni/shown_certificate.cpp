#include "core/plan/recipes/patroni/shown_certificate.h"

#include "core/plan/plan_text.h"
#include "core/plan/recipes/tls_files.h"
#include "core/project/tls_names.h"
#include "core/resource/files.h"

namespace howdah {

namespace {

/// Patroni looks at its certificate only in a reload that finds its own file unchanged, and reloads once in a round of its loop. One that does not
/// listen yet reads the certificate when it begins to.
constexpr auto showCertificateScript = R"sh(unit=$1 port=$2 file=$3 seconds=$4
wanted=$(openssl x509 -in "$file" -noout -serial) || exit
end=$(($(date +%s) + seconds))
while :; do
    answer=$(LC_ALL=C timeout 3 openssl s_client -connect "127.0.0.1:$port" </dev/null 2>&1) || true
    case $answer in *'Connection refused'*) exit 0 ;; esac
    [ "$(printf '%s\n' "$answer" | openssl x509 -noout -serial 2>/dev/null)" != "$wanted" ] || exit 0
    if [ "$(date +%s)" -ge "$end" ]; then
        echo "Patroni does not show the certificate of $file" >&2
        exit 1
    fi
    systemctl reload "$unit" || exit
    sleep 1
done
)sh";

Command showCertificate(const PlanContext &context)
{
    const Project &project = context.project;
    const int seconds = 2 * project.patroni.loopWait + project.patroni.ttl;
    return Command::script(QString::fromLatin1(showCertificateScript),
                           {context.paths.patroniUnit(), QString::number(project.patroni.restPort),
                            tlsCertificateFile(project.cluster, QStringLiteral("postgres")), QString::number(seconds)})
        .within(std::chrono::seconds(seconds + 30))
        .shownAs(PlanText::tr("systemctl reload %1, until its REST API shows the certificate of the file")
                     .arg(context.paths.patroniUnit()));
}

bool getsCertificate(const PlanContext &context, const Host &host)
{
    const Files certificate{{tlsCertificate(context, host, QStringLiteral("postgres"))}};
    return std::holds_alternative<Change>(certificate.check(context.factsOf(host)));
}

} // namespace

void awaitShownCertificate(const PlanContext &context, const Host &host, const UnreadSettings &settings,
                           StepBuilder &step)
{
    const bool runs = context.factsOf(host).unit(context.paths.patroniUnit()).active == QLatin1String("active");
    if (runs && context.project.security.tls && (settings.isMarked() || getsCertificate(context, host)))
        step.follow(PlanText::tr("Wait until Patroni shows its certificate"), showCertificate(context));
}

} // namespace howdah
