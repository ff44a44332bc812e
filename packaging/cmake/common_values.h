#pragma once

// Precompiled with the libraries' headers (HowdahPrecompiledHeaders.cmake). To copy, compare and destroy the values below is half of all code
// that a source would come to; what is used here is generated once for all of them. A value that is missing costs time, and nothing else.
// These functions are compiled and never called: what they would do does not matter.

#include "core/cluster/alerts/alerts.h"
#include "core/cluster/journal/cluster_journal.h"
#include "core/cluster/journal/events.h"
#include "core/cluster/operation/operation.h"
#include "core/plan/planner.h"
#include "core/preflight/preflight.h"
#include "core/project/validation.h"
#include "core/run/engine/executor.h"
#include "core/run/report.h"
#include "core/run/survey/survey.h"
#include "core/run/survey/watch.h"

namespace howdah::common_values {

template <typename T> void useAsValue()
{
    T one{};
    T other = one;
    T third = std::move(other);
    one = third;
    other = std::move(third);
    if constexpr (std::equality_comparable<T>)
        static_cast<void>(one == other);
}

template <typename... T> void useAsValues()
{
    (useAsValue<T>(), ...);
}

template <typename... T> void useAsResults(T &&...values)
{
    const auto use = []<typename V>(V &value) {
        Result<V> one = value;
        Result<V> other = fail(one.error());
        one = std::move(value);
        other = one;
        value = *Result<V>(std::move(other));
    };
    (use(values), ...);
}

template <typename... T> void useInVectors()
{
    const auto use = []<typename V>(std::vector<V> values) {
        const V &first = values.front();
        values = std::vector<V>{first};
        values.push_back(first);
        values.push_back(V(first));
        for (V &value : values)
            value = std::as_const(values)[values.size()];
        for (const V &value : std::as_const(values))
            values.back() = value;
    };
    (use(std::vector<T>()), ...);
}

template <typename... T> void useInMaps()
{
    const auto use = []<typename V>(QMap<QString, V> map) {
        for (const QString &key : map.keys()) {
            if (map.contains(key))
                map.insert(key, map.value(key, map[key]));
            map.remove(key);
        }
        map = QMap<QString, V>{{QString(), map.value({})}};
    };
    (use(QMap<QString, T>()), ...);
}

inline void useTexts(QStringList texts, QByteArray bytes)
{
    for (const QString &text : std::as_const(texts))
        texts << text << QString(text + QLatin1Char(' ') + QLatin1String("") + "").arg(text, text) << QStringList{text};
    for (QString &text : texts)
        texts.prepend(text.arg(text, text, text).section(QLatin1Char(' '), 0));
    texts.removeAll(texts.first());
    texts.removeDuplicates();
    if (texts.contains(texts.join(texts.value(0))) || texts == texts.mid(1) + texts)
        bytes += QByteArrayList(bytes.split(' ') << bytes).join(' ');
    QSet<QString> set(texts.begin(), texts.end());
    set.insert(texts.takeLast());
    std::set<Role> roles{Role::Postgres};
    if (!set.contains(texts.last()) && !roles.contains(Role::Etcd))
        roles.insert(Role::Etcd);
    const std::stop_source source;
    const std::stop_token token = source.get_token();
    static_cast<void>(std::stop_token(token).stop_requested());
#ifdef EXPECT_EQ
    EXPECT_EQ(texts.first(), texts.last()) << texts.first().toStdString();
    EXPECT_EQ(texts, texts);
    EXPECT_EQ(bytes, bytes);
    EXPECT_EQ(texts.size(), 0);
#endif
}

inline void use()
{
    useAsValues<Error, Project, HostFacts, ClusterFacts, FactRequest, CommandOutput, HostAddress, Change, Plan,
                PlanInputs, ClusterStatus, Alert, RunEvent, Survey, Finding, TransportFactory, Operation,
                std::optional<Error>>();
    useAsResults(QString(), QByteArray(), CommandOutput(), HostFacts(), Project());
    Result<std::unique_ptr<Transport>> transport = std::unique_ptr<Transport>();
    transport = fail(Error());
    const Result<> nothing = fail(Error());
    static_cast<void>(Result<>(nothing).error());
    useInVectors<Host, Database, Command, Error, Note, Finding, Alert, MemberStatus, Mount, Listener, BlockDevice,
                 PreflightItem, ClusterEvent, const Host *>();
    useInMaps<QString, Secret, HostFacts, FileFact, UnitFact, ControlData, SettingFact, Error,
              std::shared_ptr<Transport>>();
}

} // namespace howdah::common_values
