// What the commands of a plan do to the etcd of simulated hosts, and to its list of voters.
#include "tests/unit/plan/simulation.h"

#include "core/plan/context.h"

#include <gtest/gtest.h>

namespace howdah::test {

namespace {

QString peerUrl(const Project &project, const Host &voter)
{
    return QStringLiteral("%1://%2:%3")
        .arg(project.security.tls ? "https" : "http", inUrl(voter.memberAddress()))
        .arg(project.etcd.peerPort);
}

} // namespace

void Simulation::startEtcd(HostFacts &host) const
{
    const QString data = "/var/lib/etcd/" + project.cluster + ".etcd";
    host.files.insert(data, directoryOf("etcd", "etcd", 0700, false));
    host.files.insert(data + "/member/wal", directoryOf("etcd", "etcd", 0700, false));
}

/// Each member tells its addresses when it comes; and whoever serves has the same list.
void Simulation::etcdServes(HostFacts &host)
{
    EXPECT_EQ(host.unit(project.etcdUnit()).active, QStringLiteral("active")) << host.host.toStdString();
    host.etcdHealth = QJsonObject{{"health", "true"}, {"reason", ""}};
    if (voters_.isEmpty()) {
        for (const Host *voter : project.withRole(Role::Etcd))
            voters_.append(QJsonObject{{"name", voter->name}, {"peerURLs", QJsonArray{peerUrl(project, *voter)}}});
    }
    for (QJsonValueRef voter : voters_) {
        QJsonObject member = voter.toObject();
        if (facts[member["name"].toString()].unit(project.etcdUnit()).active == QLatin1String("active"))
            member.insert("clientURLs", QJsonArray{"https://client"});
        voter = member;
    }
    for (HostFacts &other : facts) {
        if (other.hasQuorum())
            other.etcdMembers = voters_;
    }
}

void Simulation::changeVoters(const Step &step, const QString &shown, const QStringList &args)
{
    HostFacts &host = facts[step.host];
    const auto takeOff = [&](const QString &url) {
        for (qsizetype i = voters_.size(); i-- > 0;) {
            if (voters_.at(i)["peerURLs"][0].toString() == url)
                voters_.removeAt(i);
        }
    };
    if (shown.startsWith(QLatin1String("etcdctl member remove"))) {
        for (const QString &url : args.mid(5))
            takeOff(url);
    } else if (shown.startsWith(QLatin1String("etcdctl member add"))) {
        takeOff(args[6]);
        voters_.append(QJsonObject{{"name", ""}, {"peerURLs", QJsonArray{args[6]}}, {"isLearner", true}});
    } else if (shown.startsWith(QLatin1String("etcdctl member promote"))) {
        for (QJsonValueRef voter : voters_) {
            QJsonObject member = voter.toObject();
            if (member["name"].toString() == args[5])
                member.remove("isLearner");
            voter = member;
        }
    } else if (shown.contains(QLatin1String("/member "))) {
        host.files.remove("/var/lib/etcd/" + project.cluster + ".etcd/member/wal");
        return;
    } else {
        EXPECT_FALSE(host.files.contains("/var/lib/etcd/" + project.cluster + ".etcd/member/wal"));
        const QStringList members = args[5].split(',');
        EXPECT_EQ(members.size(), voters_.size()) << args[5].toStdString();
        const QString url = members.last().section('=', 1);
        EXPECT_EQ(members.last().section('=', 0, 0), host.host);
        takeOff(url);
        voters_.append(QJsonObject{{"name", host.host},
                                   {"peerURLs", QJsonArray{url}},
                                   {"clientURLs", QJsonArray{"https://client"}},
                                   {"isLearner", true}});
        host.units[project.etcdUnit()].active = "active";
        startEtcd(host);
    }
    for (HostFacts &other : facts) {
        if (other.hasQuorum())
            other.etcdMembers = voters_;
    }
}

} // namespace howdah::test
