#include "core/plan/recipes/pgbackrest/former_ciphers.h"

#include "core/plan/plan_text.h"
#include "core/project/tls_names.h"
#include "core/resource/act.h"
#include "core/tools/host_script.h"

#include <QRegularExpression>

namespace howdah {

namespace {

QString formerCiphersParent(const QString &cluster)
{
    return tlsDirectory(cluster) + QStringLiteral("/former/");
}

/// The lines of each directory, by its name. Another host wrote them, so nothing but encryption settings is accepted.
QMap<QString, QByteArray> formerCiphersOn(const PlanContext &context, const Host &host)
{
    static const QRegularExpression entry(
        QStringLiteral(R"(\A(repo[12][\w%.~-]+)/cipher\.conf:(repo[12]-cipher-(?:type|pass)=.*)\z)"));
    const std::optional<Secret> &index = context.factsOf(host).file(formerCipherIndex(context.project.cluster)).content;
    QMap<QString, QByteArray> ciphers;
    for (const QByteArray &line : index ? index->reveal().split('\n') : QByteArrayList()) {
        if (const QRegularExpressionMatch match = entry.match(QString::fromLatin1(line)); match.hasMatch())
            ciphers[match.captured(1)] += match.captured(2).toLatin1() + '\n';
    }
    return ciphers;
}

} // namespace

QString formerCipherIndex(const QString &cluster)
{
    return formerCiphersParent(cluster) + QStringLiteral("index");
}

void planFormerCiphers(const PlanContext &context, PlanBuilder &plan)
{
    const QString &cluster = context.project.cluster;
    const std::vector<const Host *> members = context.project.withRole(Role::Postgres);
    QMap<QString, QByteArray> all;
    for (const Host *member : members)
        all.insert(formerCiphersOn(context, *member));
    for (const Host *member : members) {
        StepBuilder step(stepId(*member, "former-ciphers"), context.factsOf(*member),
                         PlanText::tr("Copy the encryption settings of former backups"));
        step.needs({stepId(*member, "packages"), stepId(*member, "repository-test")});
        const QMap<QString, QByteArray> own = formerCiphersOn(context, *member);
        for (const auto &[name, lines] : all.asKeyValueRange()) {
            const QString directory = formerCiphersParent(cluster) + name;
            if (!own.contains(name))
                step.add(Act::always(PlanText::tr("Create %1").arg(directory),
                                     {Command::script(hostScript("keep_former_cipher.sh"), {cluster, directory})
                                          .withSecretInput(Secret(lines))
                                          .shownAs(QStringLiteral("cat >%1/cipher.conf").arg(directory))}));
        }
        if (step.changes())
            plan.add(std::move(step));
    }
}

} // namespace howdah
