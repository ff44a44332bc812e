<?xml version="1.0" encoding="utf-8"?>
<!DOCTYPE TS>
<TS version="2.1" language="de" sourcelanguage="en">
<context>
    <name>Help</name>
    <message>
        <source>en</source>
        <translation>de</translation>
    </message>
</context>
<context>
    <name>HostDetails</name>
    <message>
        <source>the same host</source>
        <translation>derselbe Host</translation>
    </message>
    <message>
        <source>no connection is needed</source>
        <translation>keine Verbindung nötig</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>nicht getestet</translation>
    </message>
    <message>
        <source>%1 of 1 port blocked</source>
        <translation>%1 von 1 Port blockiert</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n ports blocked</source>
        <translation>
            <numerusform>%1 von %n Port blockiert</numerusform>
            <numerusform>%1 von %n Ports blockiert</numerusform>
        </translation>
    </message>
    <message>
        <source>1 port open</source>
        <translation>1 Port offen</translation>
    </message>
    <message numerus="yes">
        <source>all %n ports open</source>
        <translation>
            <numerusform>%n Port offen</numerusform>
            <numerusform>alle %n Ports offen</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of 1 port tested</source>
        <translation>%1 von 1 Port getestet</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n ports tested</source>
        <translation>
            <numerusform>%1 von %n Port getestet</numerusform>
            <numerusform>%1 von %n Ports getestet</numerusform>
        </translation>
    </message>
    <message>
        <source>Howdah connects to the hosts only over SSH.</source>
        <translation>Howdah erreicht seine Hosts nur über SSH.</translation>
    </message>
    <message>
        <source>Every database host sends WAL and backups to this repository.</source>
        <translation>pgBackRest sendet WAL und Backups von jedem Datenbank-Host dorthin.</translation>
    </message>
    <message>
        <source>The load balancer queries Patroni to find the leader and forwards clients to PostgreSQL. If these ports are blocked, %1 gets no client traffic, even as leader.</source>
        <translation>Der Load-Balancer fragt Patroni, welcher Host der Leader ist, und reicht Clients an PostgreSQL weiter. Solange das blockiert ist, bekommt %1 keine Clients, auch nicht als Leader.</translation>
    </message>
    <message>
        <source>Replicas stream WAL from the leader, and any member can become the leader.</source>
        <translation>Replikas streamen von dem Mitglied, das gerade Leader ist, und jedes Mitglied kann das werden.</translation>
    </message>
    <message>
        <source>Patroni keeps the leader lock in etcd. etcd members connect to each other.</source>
        <translation>Patroni hält in etcd fest, wer Leader ist; die etcd-Mitglieder stimmen untereinander ab.</translation>
    </message>
    <message>
        <source>%1/tcp %2: %3</source>
        <translation>%1/tcp %2: %3</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>unnamed host</source>
        <translation>Host ohne Namen</translation>
    </message>
    <message>
        <source>This host has not been checked yet. “Check hosts” inspects it without changing it.</source>
        <translation>Über diesen Host ist noch nichts bekannt. „Hosts prüfen“ fragt ihn; geändert wird dort nichts.</translation>
    </message>
    <message>
        <source>%1: the same host</source>
        <translation>%1: derselbe Host</translation>
    </message>
    <message>
        <source>Enter the address of this host, or remove its row. You can also paste a list of hosts.</source>
        <translation>Geben Sie die Adresse dieses Hosts ein oder entfernen Sie seine Zeile. Sie können auch eine Liste von Hosts einfügen.</translation>
    </message>
    <message>
        <source>Last successful connection: %1.</source>
        <translation>Letzte erfolgreiche Verbindung: %1.</translation>
    </message>
</context>
<context>
    <name>HostList</name>
    <message>
        <source>invalid user name “%1”</source>
        <translation>„%1“ ist kein Benutzername</translation>
    </message>
    <message>
        <source>invalid port “%1”; use 1 to 65535</source>
        <translation>„%1“ ist kein Port; erlaubt ist 1 bis 65535</translation>
    </message>
    <message>
        <source>missing address</source>
        <translation>die Adresse fehlt</translation>
    </message>
    <message>
        <source>invalid address “%1”</source>
        <translation>„%1“ ist keine Adresse</translation>
    </message>
    <message>
        <source>expected only a name and an address</source>
        <translation>mehr als Name und Adresse</translation>
    </message>
    <message>
        <source>invalid host name “%1”</source>
        <translation>„%1“ ist kein Hostname</translation>
    </message>
    <message>
        <source>%1 is listed twice</source>
        <translation>%1 steht zweimal in der Liste</translation>
    </message>
</context>
<context>
    <name>HostSituation</name>
    <message>
        <source>Host key</source>
        <translation>Host-Schlüssel</translation>
    </message>
    <message>
        <source>No sudo</source>
        <translation>Kein sudo</translation>
    </message>
    <message>
        <source>Cannot log in</source>
        <translation>Keine Anmeldung</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Nicht erreicht</translation>
    </message>
    <message>
        <source>No response</source>
        <translation>Keine Antwort</translation>
    </message>
    <message>
        <source>etcd leases and S3 requests can fail.</source>
        <translation>Leases von etcd und Anfragen an S3 können scheitern.</translation>
    </message>
    <message>
        <source>Host key?</source>
        <translation>Host-Schlüssel?</translation>
    </message>
    <message>
        <source>Password?</source>
        <translation>Passwort?</translation>
    </message>
    <message>
        <source>%1&apos;s clock is %2 s ahead; the limit is %3 s.</source>
        <translation>Die Uhr von %1 geht %2 s vor; erlaubt sind %3 s.</translation>
    </message>
    <message>
        <source>%1&apos;s clock is %2 s behind; the limit is %3 s.</source>
        <translation>Die Uhr von %1 geht %2 s nach; erlaubt sind %3 s.</translation>
    </message>
    <message>
        <source>checking…</source>
        <translation>wird gefragt…</translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Gestoppt</translation>
    </message>
    <message>
        <source>Not checked</source>
        <translation>Nicht geprüft</translation>
    </message>
    <message>
        <source>testing…</source>
        <translation>wird getestet…</translation>
    </message>
    <message>
        <source>Ready</source>
        <translation>Bereit</translation>
    </message>
    <message>
        <source>Reached %1</source>
        <translation>Antwort um %1</translation>
    </message>
    <message>
        <source>No address yet</source>
        <translation>Noch keine Adresse</translation>
    </message>
</context>
<context>
    <name>HostWords</name>
    <message>
        <source>1 problem</source>
        <translation>1 Problem</translation>
    </message>
    <message numerus="yes">
        <source>%n problems</source>
        <translation>
            <numerusform>%n Problem</numerusform>
            <numerusform>%n Probleme</numerusform>
        </translation>
    </message>
    <message>
        <source>1 warning</source>
        <translation>1 Warnung</translation>
    </message>
    <message numerus="yes">
        <source>%n warnings</source>
        <translation>
            <numerusform>%n Warnung</numerusform>
            <numerusform>%n Warnungen</numerusform>
        </translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation>Load-Balancer</translation>
    </message>
</context>
<context>
    <name>ImportSummary</name>
    <message>
        <source>load balancer</source>
        <translation>Load-Balancer</translation>
    </message>
    <message>
        <source>format and mount %1</source>
        <translation>%1 formatieren und einhängen</translation>
    </message>
    <message>
        <source>use existing mounts %1, set ownership</source>
        <translation>%1 wie eingehängt nutzen, Besitzer setzen</translation>
    </message>
    <message>
        <source>no extra disks</source>
        <translation>keine Zusatzplatten</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>no name yet</source>
        <translation>noch kein Name</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>SSH</source>
        <translation>SSH</translation>
    </message>
    <message>
        <source>user %1, port %2</source>
        <translation>Benutzer %1, Port %2</translation>
    </message>
    <message>
        <source>user %1</source>
        <translation>Benutzer %1</translation>
    </message>
    <message>
        <source>Disks</source>
        <translation>Platten</translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>Version %1</translation>
    </message>
    <message>
        <source>port %1</source>
        <translation>Port %1</translation>
    </message>
    <message>
        <source>data under %1</source>
        <translation>Daten unter %1</translation>
    </message>
    <message>
        <source>Extensions</source>
        <translation>Erweiterungen</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>Datenbanken</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>REST port %1</source>
        <translation>REST-Port %1</translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation>Load-Balancer</translation>
    </message>
    <message>
        <source>port %1 to the leader, %2 to the replicas</source>
        <translation>Port %1 zum Leader, %2 zu den Replikas</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Backups</translation>
    </message>
</context>
<context>
    <name>LocalLab</name>
    <message>
        <source>Check the lab requirements</source>
        <translation>Prüfen, ob das Lab hier laufen kann</translation>
    </message>
    <message>
        <source>Start the hosts</source>
        <translation>Hosts starten</translation>
    </message>
    <message>
        <source>Write the project</source>
        <translation>Projekt schreiben</translation>
    </message>
    <message>
        <source>Record the host keys</source>
        <translation>Host-Schlüssel merken</translation>
    </message>
</context>
<context>
    <name>QObject</name>
    <message>
        <source>About Howdah</source>
        <translation>Über Howdah</translation>
    </message>
    <message>
        <source>Howdah %1</source>
        <translation>Howdah %1</translation>
    </message>
    <message>
        <source>Highly available PostgreSQL clusters with Patroni, etcd, pgBackRest and HAProxy on your own hosts.

Qt %1 · libssh %2
MIT license, the Howdah developers. Icons: Breeze, LGPL 3.</source>
        <translation>PostgreSQL-Cluster, die nicht ausfallen: Patroni, etcd, pgBackRest und HAProxy auf eigenen Hosts.

Qt %1 · libssh %2
MIT-Lizenz, die Howdah-Entwickler. Icons: Breeze, LGPL 3.</translation>
    </message>
    <message>
        <source>&amp;Manual</source>
        <translation>&amp;Handbuch</translation>
    </message>
    <message>
        <source>&amp;About Howdah</source>
        <translation>Ü&amp;ber Howdah</translation>
    </message>
    <message>
        <source>Deploy and operate highly available PostgreSQL clusters on your own hosts.</source>
        <translation>Richtet hochverfügbare PostgreSQL-Cluster auf eigenen Hosts ein und pflegt sie.</translation>
    </message>
    <message>
        <source>Known hosts file (default: ~/.ssh/known_hosts).</source>
        <translation>Datei mit bekannten Host-Schlüsseln statt ~/.ssh/known_hosts.</translation>
    </message>
    <message>
        <source>Secrets file (mode 0600) to use instead of the keychain.</source>
        <translation>Datei (0600) mit den Geheimnissen statt des Schlüsselbunds.</translation>
    </message>
    <message>
        <source>Project files to open.</source>
        <translation>Zu öffnende Projektdateien.</translation>
    </message>
    <message>
        <source>Step to start at: %1.</source>
        <translation>Schritt für den Beginn: %1.</translation>
    </message>
</context>
<context>
    <name>ReachCells</name>
    <message>
        <source>open</source>
        <translation>offen</translation>
    </message>
    <message>
        <source>rejected</source>
        <translation>abgewiesen</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>keine Antwort</translation>
    </message>
    <message>
        <source>no route</source>
        <translation>keine Route</translation>
    </message>
    <message>
        <source>unknown host name</source>
        <translation>Name unbekannt</translation>
    </message>
    <message>
        <source>another host responds</source>
        <translation>ein anderer Rechner antwortet</translation>
    </message>
    <message>
        <source>could not be tested</source>
        <translation>nicht testbar</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>nicht getestet</translation>
    </message>
    <message>
        <source>another process is using the port on %1</source>
        <translation>ein anderer Prozess belegt den Port auf %1</translation>
    </message>
    <message>
        <source>SSH</source>
        <translation>SSH</translation>
    </message>
    <message>
        <source>login failed</source>
        <translation>keine Anmeldung</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>nicht erreicht</translation>
    </message>
    <message>
        <source>This computer</source>
        <translation>Dieser Rechner</translation>
    </message>
    <message>
        <source>was open</source>
        <translation>war offen</translation>
    </message>
    <message>
        <source>opened by the deployment</source>
        <translation>öffnet der Rollout</translation>
    </message>
    <message>
        <source>now blocked by %1</source>
        <translation>jetzt geschlossen durch %1</translation>
    </message>
</context>
<context>
    <name>RecentProject</name>
    <message>
        <source>etcd %1 of %2 members</source>
        <translation>etcd %1 von %2 Mitgliedern</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>Kein Leader</translation>
    </message>
    <message>
        <source>%1 of %2 members</source>
        <translation>%1 von %2 Mitgliedern</translation>
    </message>
    <message numerus="yes">
        <source>%n host(s) unreachable</source>
        <translation>
            <numerusform>%n Host nicht erreicht</numerusform>
            <numerusform>%n Hosts nicht erreicht</numerusform>
        </translation>
    </message>
    <message>
        <source>A member is not replicating</source>
        <translation>Ein Mitglied folgt nicht</translation>
    </message>
    <message>
        <source>Failover is paused</source>
        <translation>Failover ist pausiert</translation>
    </message>
    <message numerus="yes">
        <source>Last backup %n day(s) old</source>
        <translation>
            <numerusform>Letztes Backup %n Tag alt</numerusform>
            <numerusform>Letztes Backup %n Tage alt</numerusform>
        </translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>Gesund</translation>
    </message>
    <message numerus="yes">
        <source>%n database host(s)</source>
        <translation>
            <numerusform>%n Datenbank-Host</numerusform>
            <numerusform>%n Datenbank-Hosts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n load balancer(s)</source>
        <translation>
            <numerusform>%n Load-Balancer</numerusform>
            <numerusform>%n Load-Balancer</numerusform>
        </translation>
    </message>
    <message>
        <source>no hosts yet</source>
        <translation>noch keine Hosts</translation>
    </message>
    <message>
        <source>Not deployed</source>
        <translation>Nicht ausgerollt</translation>
    </message>
    <message>
        <source>Unknown: unreachable</source>
        <translation>Unbekannt: nicht erreicht</translation>
    </message>
    <message>
        <source>%1 is not accepting connections</source>
        <translation>%1 nimmt keine Verbindungen an</translation>
    </message>
    <message>
        <source>Needs attention</source>
        <translation>Braucht Aufmerksamkeit</translation>
    </message>
    <message>
        <source>%1 is not in the project</source>
        <translation>%1 steht nicht im Projekt</translation>
    </message>
</context>
<context>
    <name>SecretsText</name>
    <message>
        <source>%1: secret &quot;%2&quot; contains a line break.</source>
        <translation>%1: „%2“ enthält einen Zeilenumbruch.</translation>
    </message>
    <message>
        <source>Write the secret on one line.</source>
        <translation>Schreiben Sie das Geheimnis in eine Zeile.</translation>
    </message>
</context>
<context>
    <name>SeenText</name>
    <message>
        <source>just now</source>
        <translation>gerade eben</translation>
    </message>
    <message>
        <source>%1 min ago</source>
        <translation>vor %1 min</translation>
    </message>
    <message>
        <source>%1 h ago</source>
        <translation>vor %1 h</translation>
    </message>
    <message>
        <source>yesterday %1</source>
        <translation>gestern %1</translation>
    </message>
    <message>
        <source>%1 s earlier</source>
        <translation>%1 s früher</translation>
    </message>
    <message>
        <source>%1 min earlier</source>
        <translation>%1 min früher</translation>
    </message>
    <message>
        <source>%1 h earlier</source>
        <translation>%1 h früher</translation>
    </message>
    <message numerus="yes">
        <source>%n day(s) earlier</source>
        <translation>
            <numerusform>%n Tag früher</numerusform>
            <numerusform>%n Tage früher</numerusform>
        </translation>
    </message>
    <message>
        <source>seen %1</source>
        <translation>gesehen %1</translation>
    </message>
    <message>
        <source>tried %1</source>
        <translation>versucht %1</translation>
    </message>
    <message>
        <source>edited %1</source>
        <translation>bearbeitet %1</translation>
    </message>
</context>
<context>
    <name>State</name>
    <message>
        <source>problem</source>
        <translation>Problem</translation>
    </message>
    <message>
        <source>action required</source>
        <translation>wartet auf Sie</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>running</source>
        <translation>läuft</translation>
    </message>
    <message>
        <source>not started</source>
        <translation>nicht begonnen</translation>
    </message>
    <message>
        <source>OK</source>
        <translation>gut</translation>
    </message>
    <message>
        <source>off</source>
        <translation>aus</translation>
    </message>
</context>
<context>
    <name>Step</name>
    <message>
        <source>last seen: %1</source>
        <translation>zuletzt gesehen: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n Warnung</numerusform>
            <numerusform>%n Warnungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n host(s) unreachable</source>
        <translation>
            <numerusform>%n Host nicht erreicht</numerusform>
            <numerusform>%n Hosts nicht erreicht</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n check(s) failed</source>
        <translation>
            <numerusform>%n Prüfung fehlgeschlagen</numerusform>
            <numerusform>%n Prüfungen fehlgeschlagen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n host(s), not checked</source>
        <translation>
            <numerusform>%n Host, nicht geprüft</numerusform>
            <numerusform>%n Hosts, nicht geprüft</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n host(s), all reached</source>
        <translation>
            <numerusform>%n Host, erreicht</numerusform>
            <numerusform>%n Hosts, alle erreicht</numerusform>
        </translation>
    </message>
    <message>
        <source>not started</source>
        <translation>nicht begonnen</translation>
    </message>
    <message>
        <source>S3, no bucket yet</source>
        <translation>S3, noch kein Bucket</translation>
    </message>
    <message>
        <source>S3: %1</source>
        <translation>S3: %1</translation>
    </message>
    <message>
        <source>comparing</source>
        <translation>vergleicht</translation>
    </message>
    <message numerus="yes">
        <source>%n step(s)</source>
        <translation>
            <numerusform>%n Schritt</numerusform>
            <numerusform>%n Schritte</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 steps</source>
        <translation>%1 von %2 Schritten</translation>
    </message>
    <message>
        <source>not deployed</source>
        <translation>nicht ausgerollt</translation>
    </message>
    <message>
        <source>stopped; can be resumed</source>
        <translation>gestoppt; fortsetzbar</translation>
    </message>
    <message numerus="yes">
        <source>%n step(s) failed</source>
        <translation>
            <numerusform>%n Schritt fehlgeschlagen</numerusform>
            <numerusform>%n Schritte fehlgeschlagen</numerusform>
        </translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>Disks</source>
        <translation>Platten</translation>
    </message>
    <message>
        <source>PostgreSQL</source>
        <translation>PostgreSQL</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Backups</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Netzwerk</translation>
    </message>
    <message>
        <source>Review</source>
        <translation>Prüfen</translation>
    </message>
    <message>
        <source>Deploy</source>
        <translation>Ausrollen</translation>
    </message>
    <message numerus="yes">
        <source>%n problem(s)</source>
        <translation>
            <numerusform>%n Problem</numerusform>
            <numerusform>%n Probleme</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n secret(s) missing</source>
        <translation>
            <numerusform>%n Geheimnis fehlt</numerusform>
            <numerusform>%n Geheimnisse fehlen</numerusform>
        </translation>
    </message>
    <message>
        <source>deployed earlier</source>
        <translation>früher ausgerollt</translation>
    </message>
    <message>
        <source>scheduled</source>
        <translation>geplant</translation>
    </message>
    <message>
        <source>completed</source>
        <translation>abgeschlossen</translation>
    </message>
    <message>
        <source>secrets are locked</source>
        <translation>Geheimnisse gesperrt</translation>
    </message>
    <message>
        <source>secrets not stored yet</source>
        <translation>Geheimnisse ungespeichert</translation>
    </message>
    <message>
        <source>add the hosts</source>
        <translation>Hosts hinzufügen</translation>
    </message>
    <message>
        <source>enter the addresses</source>
        <translation>Adressen eingeben</translation>
    </message>
    <message>
        <source>enter the cluster name</source>
        <translation>Clusternamen eingeben</translation>
    </message>
    <message>
        <source>check the hosts again</source>
        <translation>Hosts erneut prüfen</translation>
    </message>
    <message numerus="yes">
        <source>%n question(s) to answer</source>
        <translation>
            <numerusform>%n offene Frage</numerusform>
            <numerusform>%n offene Fragen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>checking %n host(s)</source>
        <translation>
            <numerusform>prüft %n Host</numerusform>
            <numerusform>prüft %n Hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>automatic version</source>
        <translation>automatische Version</translation>
    </message>
    <message>
        <source>version %1</source>
        <translation>Version %1</translation>
    </message>
    <message>
        <source>not configured</source>
        <translation>nicht eingerichtet</translation>
    </message>
    <message numerus="yes">
        <source>etcd tolerates %n failure(s)</source>
        <translation>
            <numerusform>etcd verkraftet %n Ausfall</numerusform>
            <numerusform>etcd verkraftet %n Ausfälle</numerusform>
        </translation>
    </message>
    <message>
        <source>no data disk</source>
        <translation>keine Datenplatte</translation>
    </message>
    <message numerus="yes">
        <source>%n disk(s) per member</source>
        <translation>
            <numerusform>%n Platte je Mitglied</numerusform>
            <numerusform>%n Platten je Mitglied</numerusform>
        </translation>
    </message>
    <message>
        <source>bucket test failed</source>
        <translation>Bucket-Test fehlgeschlagen</translation>
    </message>
    <message numerus="yes">
        <source>%n blocker(s)</source>
        <translation>
            <numerusform>%n Hindernis</numerusform>
            <numerusform>%n Hindernisse</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s) to accept</source>
        <translation>
            <numerusform>%n offene Warnung</numerusform>
            <numerusform>%n offene Warnungen</numerusform>
        </translation>
    </message>
    <message>
        <source>no changes</source>
        <translation>keine Änderungen</translation>
    </message>
    <message>
        <source>%1, data is erased</source>
        <translation>%1, löscht Daten</translation>
    </message>
    <message>
        <source>not compared yet</source>
        <translation>noch nicht verglichen</translation>
    </message>
    <message>
        <source>needs a new comparison</source>
        <translation>neuer Vergleich nötig</translation>
    </message>
    <message>
        <source>healthy, verified</source>
        <translation>gesund, verifiziert</translation>
    </message>
    <message>
        <source>verification failed</source>
        <translation>Verifikation fehlgeschlagen</translation>
    </message>
    <message>
        <source>Enter the cluster name and the address of each host.</source>
        <translation>Geben Sie den Clusternamen und die Adresse jedes Hosts ein.</translation>
    </message>
    <message>
        <source>A deployment is scheduled.</source>
        <translation>Ein Ausrollen ist geplant.</translation>
    </message>
    <message>
        <source>A deployment is running.</source>
        <translation>Ein Ausrollen läuft.</translation>
    </message>
    <message>
        <source>Review shows every change before it is made.</source>
        <translation>„Prüfen“ zeigt jede Änderung, bevor sie ausgeführt wird.</translation>
    </message>
    <message>
        <source>The hosts match the project.</source>
        <translation>Die Hosts entsprechen dem Projekt.</translation>
    </message>
    <message>
        <source>Ready to deploy.</source>
        <translation>Bereit zum Ausrollen.</translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s) to fix, or to accept in Review.</source>
        <translation>
            <numerusform>%n Warnung: beheben oder unter „Prüfen“ akzeptieren.</numerusform>
            <numerusform>%n Warnungen: beheben oder unter „Prüfen“ akzeptieren.</numerusform>
        </translation>
    </message>
    <message>
        <source>The project is deployed.</source>
        <translation>Das Projekt ist ausgerollt.</translation>
    </message>
</context>
<context>
    <name>howdah::Adoption</name>
    <message>
        <source>%1 is a standby, and its primary is not among the specified hosts</source>
        <translation>%1 ist Standby eines Primary, der nicht unter diesen Hosts ist</translation>
    </message>
    <message>
        <source>Add the primary to the list of hosts.</source>
        <translation>Nennen Sie auch den Primary.</translation>
    </message>
    <message>
        <source>PostgreSQL is not running on port %1 on any of the specified hosts</source>
        <translation>auf Port %1 dieser Hosts läuft kein PostgreSQL</translation>
    </message>
    <message>
        <source>Start PostgreSQL. Only a running server can be inspected.</source>
        <translation>Starten Sie es: Es wird im Betrieb gelesen.</translation>
    </message>
    <message>
        <source>Specify the port of a running server: %1.</source>
        <translation>Nennen Sie den Port eines laufenden: %1.</translation>
    </message>
    <message>
        <source>Omit the host whose data you do not need, or stop its server so that it is initialized as a new replica.</source>
        <translation>Lassen Sie den Host weg, dessen Daten nicht gebraucht werden, oder halten Sie seinen Server an: Dann bekommt er eine Kopie.</translation>
    </message>
    <message>
        <source>%1 and %2 are both primaries</source>
        <translation>%1 und %2 nehmen beide Schreibzugriffe an</translation>
    </message>
    <message>
        <source>%1 is not streaming from %2</source>
        <translation>%1 streamt nicht von %2</translation>
    </message>
    <message>
        <source>replication slot %1 is not used by any of the specified standbys, and Patroni would drop it</source>
        <translation>der Replikationsslot %1 gehört keinem dieser Standbys, und Patroni würde ihn löschen</translation>
    </message>
    <message>
        <source>Add the standby that uses the slot to the list of hosts, or reconfigure its consumer to work without a slot and drop the slot.</source>
        <translation>Nennen Sie auch den Host seines Standbys; oder lassen Sie seinen Leser ohne ihn auskommen, und löschen Sie ihn.</translation>
    </message>
    <message>
        <source>On %1, these settings will be replaced with the primary’s values: %2.</source>
        <translation>%1 bekommt die Werte des Primary statt der eigenen für: %2.</translation>
    </message>
    <message>
        <source>pg_hba.conf on %1 differs from the primary’s and will be replaced with it. Add any rules that this standby needs to postgres.hba.</source>
        <translation>%1 hat andere Regeln in pg_hba.conf als der Primary und bekommt dessen Regeln. Ergänzen Sie in postgres.hba, was er braucht.</translation>
    </message>
    <message>
        <source>Role %1 is connected to %2 from %3. To reconnect after a failover, the client needs this connection string: %4</source>
        <translation>%1 ist von %3 aus mit %2 verbunden. Um einem Failover zu folgen, braucht es: %4</translation>
    </message>
    <message>
        <source>The primary is PostgreSQL %1 in %2 on %3. The adoption disconnects its sessions once, with a few seconds of downtime. The address, port and passwords do not change.</source>
        <translation>Der Primary ist PostgreSQL %1 in %2 auf %3. Seine Sitzungen enden einmal, für einige Sekunden; Adresse, Port und Passwörter bleiben.</translation>
    </message>
    <message>
        <source>These settings may contain secrets, so they remain on the hosts and are not copied to the project: %1.</source>
        <translation>Diese Einstellungen können Geheimnisse enthalten; sie bleiben auf den Hosts und kommen nicht ins Projekt: %1.</translation>
    </message>
    <message>
        <source>These roles have MD5 passwords, which will continue to work: %1.</source>
        <translation>Diese Rollen haben md5-Passwörter, die weiter gelten: %1.</translation>
    </message>
    <message>
        <source>Tablespaces are not moved. On a new member, these directories must exist, be empty and be owned by postgres: %1.</source>
        <translation>Tablespaces bleiben, wo sie sind. Ein neues Mitglied braucht diese Verzeichnisse, leer und im Besitz von postgres: %1.</translation>
    </message>
    <message>
        <source>The publishers of these subscriptions must accept connections from every member: %1.</source>
        <translation>Die Publisher dieser Subskriptionen müssen jedes Mitglied hereinlassen: %1.</translation>
    </message>
    <message>
        <source>Also install these locales on a new member before you deploy it: %1.</source>
        <translation>Ein neues Mitglied braucht vor dem Ausrollen auch diese Locales: %1.</translation>
    </message>
    <message>
        <source>WAL archiving is off. If you add a backup section to the project, the deployment takes the first backup.</source>
        <translation>Es wird kein WAL archiviert. Richten Sie im Projekt Backups ein, dann entsteht beim Ausrollen das erste.</translation>
    </message>
    <message>
        <source>The existing WAL archiving continues until you add a backup section to the project. Every member must be able to write to that archive.</source>
        <translation>Sein Archiv läuft weiter, bis das Projekt eigene Backups bekommt. Jedes Mitglied muss hineinschreiben können.</translation>
    </message>
    <message>
        <source>The server will use a certificate signed by the cluster’s CA. Install that CA beforehand on clients that verify the server, or set security.ca_file to your own CA.</source>
        <translation>Der Server bekommt ein Zertifikat von der CA des Clusters. Clients, die es prüfen, brauchen diese CA vorher; oder nennen Sie Ihre in security.ca_file.</translation>
    </message>
    <message>
        <source>The server will create its Unix-domain socket only in /var/run/postgresql.</source>
        <translation>Sein Socket liegt künftig nur in /var/run/postgresql.</translation>
    </message>
    <message>
        <source>Cron jobs on %1 may refer to the old data directory or service, or assume that this host is the primary: %2.</source>
        <translation>Jobs auf %1 nennen vielleicht das alte Datenverzeichnis oder den alten Dienst, oder erwarten, dass er führt: %2.</translation>
    </message>
    <message>
        <source>These replication clients are not cluster members and will not follow a failover: %1.</source>
        <translation>Diese streamen sein WAL und sind keine Mitglieder, folgen also keinem Failover: %1.</translation>
    </message>
    <message>
        <source>Could not inspect PostgreSQL on %1</source>
        <translation>Das PostgreSQL von %1 lässt sich nicht lesen</translation>
    </message>
    <message>
        <source>The server must be version 14 or later and allow the postgres user to connect to every database.</source>
        <translation>Es muss Version 14 oder neuer sein und den Benutzer postgres in jede Datenbank lassen.</translation>
    </message>
    <message>
        <source>The server uses the binaries in %1, but the cluster’s packages install theirs in %2. If it is a vendor’s build, set packages.repository before you deploy. If it was built from source, first restart it with the packaged binaries.</source>
        <translation>Es läuft mit den Programmen aus %1, und die Pakete des Clusters haben ihre in %2. Nennen Sie vor dem Ausrollen den Build eines Herstellers in packages.repository, oder starten Sie einen selbst übersetzten Server mit den Programmen der Pakete.</translation>
    </message>
    <message>
        <source>Settings are preserved, except for paths, certificates and the following settings that the cluster requires: %1.</source>
        <translation>Die Einstellungen bleiben, bis auf Pfade, Zertifikate und diese, die ein Cluster braucht: %1.</translation>
    </message>
    <message>
        <source>Commits will wait for one synchronous standby chosen by Patroni, and will not wait if no standby is available. To block commits in that case, set patroni.synchronous_mode to strict.</source>
        <translation>Commits warten auf einen Standby, den Patroni wählt, und auf keinen, solange es keinen gibt. Sollen sie auch dann warten, setzen Sie patroni.synchronous_mode auf strict.</translation>
    </message>
    <message>
        <source>rule %1 in pg_hba.conf reads database or user names from a file</source>
        <translation>Regel %1 in pg_hba.conf liest Namen aus einer Datei</translation>
    </message>
    <message>
        <source>List the names directly in the rule.</source>
        <translation>Schreiben Sie sie in die Regel.</translation>
    </message>
    <message>
        <source>rule %1 in pg_hba.conf requires client certificates, but the cluster trusts only its own CA</source>
        <translation>Regel %1 in pg_hba.conf verlangt Zertifikate von Clients, und der Cluster vertraut nur seiner eigenen CA</translation>
    </message>
    <message>
        <source>Use password authentication for these clients until they have certificates signed by the cluster’s CA.</source>
        <translation>Lassen Sie diese Clients mit Passwörtern herein, bis sie Zertifikate dieser CA haben.</translation>
    </message>
    <message>
        <source>member %1 (%2) would remain in the old cluster and could be promoted, causing split-brain</source>
        <translation>das Mitglied %1 (%2) bliebe zurück und könnte neben den anderen die Führung übernehmen</translation>
    </message>
    <message>
        <source>Add its host to the list of hosts, with PostgreSQL running, or stop and disable Patroni on it.</source>
        <translation>Nennen Sie auch seinen Host, bei laufendem Server; oder halten Sie sein Patroni an und schalten es ab.</translation>
    </message>
    <message>
        <source>The existing etcd is not changed. The cluster gets a separate etcd instance, %1, on ports %2 and %3.</source>
        <translation>Das etcd, das dort läuft, bleibt unberührt. Der Cluster bekommt eines daneben: %1, an den Ports %2 und %3.</translation>
    </message>
    <message>
        <source>the existing Patroni (%1, configured in %2) conflicts with the unit or configuration file of a cluster named %3</source>
        <translation>%1 läuft mit %2, wie es ein Cluster namens %3 täte</translation>
    </message>
    <message>
        <source>If Howdah deployed that cluster, open its project. Otherwise, choose another name: howdahctl adopt --cluster NAME.</source>
        <translation>Hat Howdah ihn angelegt, öffnen Sie sein Projekt. Sonst wählen Sie einen anderen Namen: howdahctl adopt --cluster NAME.</translation>
    </message>
    <message>
        <source>PostgreSQL is currently managed by %1. The adoption pauses that Patroni cluster; do not resume it. Its members are moved one at a time, the leader first. Timing settings, synchronous mode and tags are carried over. Callbacks and all other settings in %2 are not.</source>
        <translation>Jetzt betreibt ihn %1. Jener Cluster wird pausiert und muss es bleiben; seine Mitglieder ziehen einzeln um, der Leader zuerst. Zeiten, synchroner Modus und Tags kommen mit, Callbacks und alles Übrige aus %2 nicht.</translation>
    </message>
    <message>
        <source>Load balancers and monitoring tools that query Patroni must use port %1 with TLS. To have your HAProxy switch automatically, add a second line for each member beforehand: server NAME-new ADDRESS:%2 check port %1 check-ssl verify none</source>
        <translation>Load-Balancer und Überwachung, die Patroni fragen, müssen Port %1 fragen, mit TLS. Geben Sie Ihrem HAProxy vorher eine zweite Zeile je Mitglied, dann folgt es von selbst: server NAME-new ADRESSE:%2 check port %1 check-ssl verify none</translation>
    </message>
    <message>
        <source>Leave the cluster</source>
        <translation>Den Cluster verlassen</translation>
    </message>
    <message>
        <source>Stop Patroni to prevent a failover from the original primary</source>
        <translation>Patroni anhalten, damit niemand vom früheren Primary übernimmt</translation>
    </message>
    <message>
        <source>the original server uses its own backup method</source>
        <translation>der alte Server hat seine eigenen Backups</translation>
    </message>
    <message>
        <source>Undo the adoption</source>
        <translation>Die Daten zurückgeben</translation>
    </message>
    <message>
        <source>Rename %1 to %2, and start the original server with its own settings</source>
        <translation>%1 in %2 umbenennen und den früheren Server mit seinen eigenen Einstellungen starten</translation>
    </message>
    <message>
        <source>Rename %1 and keep it</source>
        <translation>%1 unter anderem Namen aufbewahren</translation>
    </message>
    <message>
        <source>disables failover and the cluster&apos;s backups, and leaves the load balancers without a backend</source>
        <translation>beendet das Failover und die Backups des Clusters; Load-Balancer führen von da an ins Leere</translation>
    </message>
    <message>
        <source>point clients at %1 again, and take a new backup with your previous backup method</source>
        <translation>richten Sie die Clients wieder auf %1, und legen Sie wie früher ein neues Backup an</translation>
    </message>
    <message>
        <source>no host of %1 has an adopted primary</source>
        <translation>kein Host von %1 hat einen übernommenen Primary</translation>
    </message>
    <message>
        <source>the adopted host must have the &quot;adopt&quot; key in the project</source>
        <translation>seine Zeile „adopt“ muss im Projekt stehen</translation>
    </message>
    <message>
        <source>%1 has the newest data, but the original primary is %2</source>
        <translation>%1 hat die neuesten Daten, der frühere Primary ist aber %2</translation>
    </message>
    <message>
        <source>run howdahctl switchover PROJECT --candidate %1, then undo the adoption</source>
        <translation>howdahctl switchover PROJEKT --candidate %1, dann zurückgeben</translation>
    </message>
    <message>
        <source>unless this member is the leader: systemctl disable --now %1, then remove the unit</source>
        <translation>sofern es nicht führt: systemctl disable --now %1, und diese Unit entfernen</translation>
    </message>
    <message>
        <source>mv %1 %1.before-give-back-&lt;time&gt;</source>
        <translation>mv %1 %1.before-give-back-&lt;Zeit&gt;</translation>
    </message>
    <message>
        <source>The restore and reinit commands are not available for a cluster with tablespaces.</source>
        <translation>Die Befehle restore und reinit sind für einen Cluster mit Tablespaces nicht verfügbar.</translation>
    </message>
    <message>
        <source>pgBackRest is configured on %1. If you add a backup section to the project, Howdah replaces /etc/pgbackrest.conf and keeps the original. Otherwise, archiving fails after the adoption until you set pg1-path to the new data directory in these files: %2.</source>
        <translation>Auf %1 ist pgBackRest konfiguriert. Wenn Sie einen Abschnitt backup ergänzen, ersetzt Howdah /etc/pgbackrest.conf und bewahrt das Original auf. Andernfalls schlägt die Archivierung nach der Übernahme fehl, bis Sie pg1-path hier auf das neue Datenverzeichnis setzen: %2.</translation>
    </message>
    <message>
        <source>PostgreSQL on %1 will start without these environment variables: %3. If archive_command or an extension needs them, set them on every member in a systemd drop-in for patroni_%2.service.</source>
        <translation>PostgreSQL auf %1 wird ohne seine bisherigen Umgebungsvariablen starten. Wenn archive_command oder eine Erweiterung sie braucht, setzen Sie sie auf jedem Mitglied in einem systemd-Drop-in für patroni_%2.service: %3.</translation>
    </message>
    <message>
        <source>pg_wal on %1 is a link to %2. The adoption keeps the link, but new members, restore and reinit store WAL in the data directory.</source>
        <translation>pg_wal auf %1 ist ein Link auf %2. Die Übernahme behält den Link, aber neue Mitglieder, restore und reinit speichern WAL im Datenverzeichnis.</translation>
    </message>
    <message>
        <source>The configuration of %1 will be replaced with the primary’s. They differ in: %2.</source>
        <translation>Die Konfiguration des Primary ersetzt die von %1, die hierin abweicht: %2.</translation>
    </message>
    <message>
        <source>Restore the original files from %1</source>
        <translation>Die Originaldateien aus %1 wiederherstellen</translation>
    </message>
    <message>
        <source>restore each replaced file, except %1</source>
        <translation>jede ersetzte Datei wiederherstellen, außer %1</translation>
    </message>
    <message>
        <source>Verify archiving</source>
        <translation>Archivierung prüfen</translation>
    </message>
    <message>
        <source>Archive one WAL segment with the original configuration</source>
        <translation>Ein WAL-Segment mit der ursprünglichen Konfiguration archivieren</translation>
    </message>
    <message>
        <source>unless archive_mode is off: SELECT pg_switch_wal(), and wait for the archiver</source>
        <translation>sofern archive_mode nicht off ist: SELECT pg_switch_wal(), und auf den Archiver warten</translation>
    </message>
    <message>
        <source>rule %1 in pg_hba.conf contains a name that is not valid UTF-8</source>
        <translation>Regel %1 von pg_hba.conf enthält einen Namen, der kein gültiges UTF-8 ist</translation>
    </message>
    <message>
        <source>Rename the role or database, or write the rule without that name.</source>
        <translation>Benennen Sie die Rolle oder Datenbank um, oder schreiben Sie die Regel ohne diesen Namen.</translation>
    </message>
    <message>
        <source>%1 was not added to postgres.client_networks, because its clients could bypass these rules through a load balancer: %2.</source>
        <translation>%1 wurde nicht in postgres.client_networks eingetragen, weil Clients von dort diese Regeln über einen Load-Balancer umgehen könnten: %2.</translation>
    </message>
    <message>
        <source>listen_addresses on %1 changes from &apos;%2&apos; to &apos;%3&apos;. With postgres.listen: cluster, a member listens only on 127.0.0.1 and its cluster_address.</source>
        <translation>listen_addresses auf %1 ändert sich von &apos;%2&apos; in &apos;%3&apos;. Mit postgres.listen: cluster lauscht ein Mitglied nur auf 127.0.0.1 und seiner cluster_address.</translation>
    </message>
    <message>
        <source>The load balancers will reject these clients of %1 until you add their networks to postgres.client_networks: %2.</source>
        <translation>Die Load-Balancer werden diese Clients von %1 abweisen, bis Sie ihre Netze in postgres.client_networks eintragen: %2.</translation>
    </message>
    <message>
        <source>the adoption of cluster %1 cannot be undone: the adopted hosts have been removed from the project</source>
        <translation>die Übernahme von Cluster %1 kann nicht rückgängig gemacht werden: Die übernommenen Hosts wurden aus dem Projekt entfernt</translation>
    </message>
    <message>
        <source>only the original primary has the original configuration; if it is still a member, restore its &quot;adopt&quot; key in the project file</source>
        <translation>nur der ursprüngliche Primary hat die ursprüngliche Konfiguration; wenn er noch Mitglied ist, tragen Sie seinen Schlüssel „adopt“ wieder in die Projektdatei ein</translation>
    </message>
</context>
<context>
    <name>howdah::Alerts</name>
    <message>
        <source>etcd has no quorum, so Patroni cannot elect a leader</source>
        <translation>etcd hat kein Quorum, also kann Patroni keinen Leader bestimmen</translation>
    </message>
    <message>
        <source>automatic failover is paused, so Patroni does not elect a leader</source>
        <translation>Patroni handelt nicht: der automatische Failover ist angehalten</translation>
    </message>
    <message>
        <source>no member has been promoted yet</source>
        <translation>noch kein Mitglied hat übernommen</translation>
    </message>
    <message>
        <source>no member is running</source>
        <translation>kein Mitglied läuft</translation>
    </message>
    <message>
        <source>Could not read the status of any host: %1</source>
        <translation>Kein Host sagt, wie es ihm geht: %1</translation>
    </message>
    <message>
        <source>This computer cannot reach any host: %1</source>
        <translation>Dieser Rechner erreicht keinen Host: %1</translation>
    </message>
    <message>
        <source>Check this computer’s network, the jump host and the SSH agent.</source>
        <translation>Netz dieses Rechners, Jump-Host und SSH-Agent prüfen.</translation>
    </message>
    <message>
        <source>paused for %1</source>
        <translation>angehalten seit %1</translation>
    </message>
    <message>
        <source>The cluster has no leader; clients have been unable to write since %1.</source>
        <translation>Es gibt keinen Leader: seit %1 kann niemand schreiben.</translation>
    </message>
    <message>
        <source>The cluster has no leader; clients cannot write.</source>
        <translation>Es gibt keinen Leader: niemand kann schreiben.</translation>
    </message>
    <message>
        <source>Bring the etcd members back online. Patroni then elects a leader automatically.</source>
        <translation>Die etcd-Mitglieder zurückbringen; Patroni wählt dann von selbst.</translation>
    </message>
    <message>
        <source>Resume automatic failover, or fail over manually.</source>
        <translation>Den automatischen Failover fortsetzen, oder auf ein Mitglied Ihrer Wahl umschalten.</translation>
    </message>
    <message>
        <source>Wait up to ttl seconds for Patroni to elect a leader. If none is elected, check the members’ logs or fail over manually.</source>
        <translation>Bis zu ttl auf Patronis Wahl warten; dann in die Logs der Mitglieder sehen oder einen Failover auslösen.</translation>
    </message>
    <message>
        <source>Automatic failover is paused.</source>
        <translation>Der automatische Failover ist angehalten.</translation>
    </message>
    <message>
        <source>Automatic failover is paused; if %1 fails, no replica will be promoted.</source>
        <translation>Der automatische Failover ist angehalten: stirbt %1, übernimmt niemand.</translation>
    </message>
    <message>
        <source>Resume automatic failover when maintenance is complete.</source>
        <translation>Fortsetzen, wenn die Arbeit getan ist.</translation>
    </message>
    <message>
        <source>Patroni cannot reach etcd; %1 is running in failsafe mode.</source>
        <translation>Patroni erreicht etcd nicht; %1 arbeitet im Failsafe-Modus weiter.</translation>
    </message>
    <message>
        <source>the leader</source>
        <translation>der Leader</translation>
    </message>
    <message>
        <source>Patroni cannot reach etcd; the leader becomes read-only when ttl (%1 s) expires.</source>
        <translation>Patroni erreicht etcd nicht: der Leader wird nach ttl (%1 s) schreibgeschützt.</translation>
    </message>
    <message>
        <source>the leader is demoted as soon as it cannot reach one of the other members</source>
        <translation>jedes Mitglied bestätigt den Leader; fällt noch eines aus, endet das</translation>
    </message>
    <message>
        <source>the member states shown come from each member directly, not from etcd</source>
        <translation>was von den Mitgliedern gezeigt wird, stammt von jedem allein</translation>
    </message>
    <message>
        <source>Check the etcd logs and the network between the members.</source>
        <translation>In die Logs von etcd und auf das Netz zwischen den Mitgliedern sehen.</translation>
    </message>
    <message>
        <source>the best replica</source>
        <translation>die beste Replika</translation>
    </message>
    <message>
        <source>You can cancel the switchover before it starts.</source>
        <translation>Bis dahin lässt er sich absagen.</translation>
    </message>
    <message>
        <source>etcd on %1 has detected data corruption.</source>
        <translation>etcd auf %1 hält seine Daten für beschädigt.</translation>
    </message>
    <message>
        <source>alarm %1</source>
        <translation>Alarm %1</translation>
    </message>
    <message>
        <source>Remove this etcd member, then add it again with an empty data directory.</source>
        <translation>Dieses etcd-Mitglied entfernen und mit leerem Verzeichnis neu aufnehmen.</translation>
    </message>
    <message>
        <source>The etcd database on %1 has grown to %2; etcd rejects writes at its quota (default: 2 GiB).</source>
        <translation>etcd auf %1 hält %2; an seiner Grenze, sonst 2 GiB, hört es auf zu schreiben.</translation>
    </message>
    <message>
        <source>Compact and defragment etcd.</source>
        <translation>Kompaktieren und defragmentieren.</translation>
    </message>
    <message>
        <source>%1 of %2 etcd members are healthy. One more failure loses quorum.</source>
        <translation>etcd: %1 von %2 stimmen ab: es übersteht keinen weiteren Ausfall.</translation>
    </message>
    <message>
        <source>%1 of %2 etcd members are healthy.</source>
        <translation>etcd: %1 von %2 stimmen.</translation>
    </message>
    <message>
        <source>etcd is unavailable on %1</source>
        <translation>keine Stimme von %1</translation>
    </message>
    <message>
        <source>Check the etcd log on %1.</source>
        <translation>In das Log von etcd auf %1 sehen.</translation>
    </message>
    <message>
        <source>%1: the haproxy service is %2.</source>
        <translation>%1: haproxy ist %2.</translation>
    </message>
    <message>
        <source>%1: no process is listening on port %2.</source>
        <translation>%1: auf Port %2 lauscht nichts.</translation>
    </message>
    <message>
        <source>clients cannot connect through this load balancer</source>
        <translation>niemand kann sich darüber verbinden</translation>
    </message>
    <message>
        <source>Check the HAProxy log on %1, then start HAProxy.</source>
        <translation>In das Log von haproxy auf %1 sehen und es starten.</translation>
    </message>
    <message>
        <source>%1: port %2 has no available backend, although %3 is the leader.</source>
        <translation>%1: Port %2 führt zu niemandem, obwohl %3 Leader ist.</translation>
    </message>
    <message>
        <source>HAProxy’s health checks of the members are failing</source>
        <translation>seine Prüfungen der Mitglieder schlagen fehl</translation>
    </message>
    <message>
        <source>Check that %1 can connect to port %2 on the members.</source>
        <translation>Prüfen, ob %1 den Port %2 der Mitglieder erreicht.</translation>
    </message>
    <message>
        <source>Load balancer %2 routes no clients to %1, whose status in HAProxy is %3.</source>
        <translation>%1 bekommt von %2 keine Clients: HAProxy führt es als %3.</translation>
    </message>
    <message>
        <source>last health check: %1</source>
        <translation>seine letzte Prüfung: %1</translation>
    </message>
    <message>
        <source>Check that %1 can connect to port %2 on %3.</source>
        <translation>Prüfen, ob %1 den Port %2 von %3 erreicht.</translation>
    </message>
    <message>
        <source>a transaction has been open on this replica for %1 (PID %2, user %3) and may be delaying WAL replay</source>
        <translation>darauf ist seit %1 eine Transaktion offen (pid %2, Benutzer %3), die das Einspielen aufhalten kann</translation>
    </message>
    <message>
        <source>%1 is missing from Patroni’s list of cluster members.</source>
        <translation>%1 ist nicht im Cluster: Patroni führt es nicht auf.</translation>
    </message>
    <message>
        <source>Patroni on this host is responding</source>
        <translation>sein eigener Patroni antwortet</translation>
    </message>
    <message>
        <source>Patroni on this host is not responding</source>
        <translation>kein Patroni antwortet darauf</translation>
    </message>
    <message>
        <source>Check the Patroni log on %1, then start the Patroni service.</source>
        <translation>In das Log von Patroni auf %1 sehen und den Dienst starten.</translation>
    </message>
    <message>
        <source>Patroni on %1 is not responding.</source>
        <translation>Auf %1 antwortet kein Patroni.</translation>
    </message>
    <message>
        <source>PostgreSQL on %1 is not accepting connections (state: %2).</source>
        <translation>%1: %2, PostgreSQL bedient niemanden.</translation>
    </message>
    <message>
        <source>Check the Patroni and PostgreSQL logs on %1.</source>
        <translation>In die Logs von Patroni und PostgreSQL auf %1 sehen.</translation>
    </message>
    <message>
        <source>Wait. If the state does not change, check the member’s logs.</source>
        <translation>Warten; bleibt es so, in die Logs sehen.</translation>
    </message>
    <message>
        <source>%1 is %2 behind the leader.</source>
        <translation>%1 liegt %2 hinter dem Leader.</translation>
    </message>
    <message>
        <source>A replica that lags by more than %1 is not a failover candidate. Check its disks, network and long-running queries.</source>
        <translation>Über %1 hinaus kann es nicht übernehmen. Auf Platten, Netz und lange Abfragen sehen.</translation>
    </message>
    <message>
        <source>%1 has a pending restart.</source>
        <translation>%1 wartet auf einen Neustart.</translation>
    </message>
    <message>
        <source>changed settings require a restart to take effect</source>
        <translation>Einstellungen wurden geändert, die erst mit einem Neustart gelten</translation>
    </message>
    <message>
        <source>Restart the member at a convenient time.</source>
        <translation>Neu starten, wenn es passt.</translation>
    </message>
    <message>
        <source>%1 is on timeline %2, but the leader is on timeline %3.</source>
        <translation>%1 ist auf Timeline %2, der Leader auf %3.</translation>
    </message>
    <message>
        <source>%1 could not archive %2; %3 WAL files are waiting to be archived.</source>
        <translation>%1 konnte %2 nicht archivieren: %3 WAL-Dateien warten dort.</translation>
    </message>
    <message>
        <source>%1 could not archive %2.</source>
        <translation>%1 konnte %2 nicht archivieren.</translation>
    </message>
    <message>
        <source>changes after the last archived WAL file cannot be restored, and the WAL disk is filling up</source>
        <translation>nach dem letzten archivierten WAL lässt sich nichts wiederherstellen, und die Platte des WAL füllt sich</translation>
    </message>
    <message>
        <source>Check the pgBackRest log on %1, and the repository.</source>
        <translation>In das Log von pgBackRest auf %1 und auf das Repository sehen.</translation>
    </message>
    <message>
        <source>Backups: no backup has been taken yet.</source>
        <translation>Backups: noch keines.</translation>
    </message>
    <message>
        <source>Take a backup now. Archived WAL cannot be restored without a base backup.</source>
        <translation>Jetzt sichern: ohne Backup stellt archiviertes WAL nichts wieder her.</translation>
    </message>
    <message>
        <source>Backups: the full backup scheduled for %1 was missed; the last backup finished at %2.</source>
        <translation>Backups: das volle Backup von %1 fehlt; das letzte ist von %2.</translation>
    </message>
    <message>
        <source>Backups: the differential backup scheduled for %1 was missed; the last backup finished at %2.</source>
        <translation>Backups: das differenzielle Backup von %1 fehlt; das letzte ist von %2.</translation>
    </message>
    <message>
        <source>Check the backup timer’s log on the leader, or take a backup now.</source>
        <translation>In das Log des Backup-Timers auf dem Leader sehen oder jetzt sichern.</translation>
    </message>
    <message>
        <source>Could not read the status of %1: %2</source>
        <translation>%1 sagt nicht, wie es ihm geht: %2</translation>
    </message>
    <message>
        <source>%1 is unreachable: %2</source>
        <translation>%1 wird nicht erreicht: %2</translation>
    </message>
    <message>
        <source>Check that the host is powered on and connected to the network.</source>
        <translation>Ist der Host an, und steht sein Netz?</translation>
    </message>
    <message>
        <source>%1: %2 is %3 % full (%4 free).</source>
        <translation>%1: %2 ist zu %3 % voll, %4 sind frei.</translation>
    </message>
    <message>
        <source>%1 WAL files are waiting to be archived</source>
        <translation>%1 WAL-Dateien warten auf das Archiv</translation>
    </message>
    <message>
        <source>Free space or enlarge the disk; PostgreSQL stops when it is full. Do not delete files in pg_wal.</source>
        <translation>Platz schaffen oder die Platte vergrößern: ist sie voll, hält PostgreSQL an. Nichts in pg_wal löschen.</translation>
    </message>
    <message>
        <source>the host reports that its clock is synchronized</source>
        <translation>der Host sagt, sie werde abgeglichen</translation>
    </message>
    <message>
        <source>the clock is not synchronized by a time service</source>
        <translation>kein Zeitdienst gleicht sie ab</translation>
    </message>
    <message>
        <source>Set up time synchronization. Clock skew can cause etcd leases and S3 requests to fail.</source>
        <translation>Leases von etcd und Anfragen an S3 können scheitern: einen Zeitdienst einrichten.</translation>
    </message>
    <message>
        <source>%1: certificate %2 expires in %3.</source>
        <translation>%1: das Zertifikat %2 läuft in %3 ab.</translation>
    </message>
    <message>
        <source>%1: certificate %2 has expired.</source>
        <translation>%1: das Zertifikat %2 ist abgelaufen.</translation>
    </message>
    <message>
        <source>Add a new certificate to the project, then deploy again.</source>
        <translation>Dem Projekt ein neues geben und erneut ausrollen.</translation>
    </message>
    <message>
        <source>Deploy again to renew the certificate.</source>
        <translation>Erneut ausrollen: das erzeugt ein neues.</translation>
    </message>
    <message>
        <source>Start etcd on %1; no other action is needed once quorum is restored. If the loss is permanent, use Recover in the Cluster menu, or howdahctl recover.</source>
        <translation>etcd auf %1 starten; mehr ist nicht nötig, sobald genug stimmen. Ist es für immer verloren, den Cluster wieder anfahren (Wiederanlauf im Menü Cluster, oder howdahctl recover).</translation>
    </message>
    <message>
        <source>after pg_rewind, the replica is waiting for the next write on the leader, which is idle</source>
        <translation>nach pg_rewind wartet es auf den nächsten Schreibvorgang des Leaders, und es wird nichts geschrieben</translation>
    </message>
    <message>
        <source>Generate WAL on %1, for example with SELECT txid_current().</source>
        <translation>Etwas auf %1 schreiben; SELECT txid_current() genügt.</translation>
    </message>
    <message>
        <source>The replica has received the WAL and can be promoted, but its queries return stale data until replay catches up. Check it for long-running queries.</source>
        <translation>Den Rest hat er empfangen und kann übernehmen, aber seine Leser sehen alte Daten. Sehen Sie nach langen Abfragen auf ihm.</translation>
    </message>
    <message>
        <source>Backups: could not read the repository: %1.</source>
        <translation>Backups: Das Repository ist nicht lesbar: %1.</translation>
    </message>
    <message>
        <source>the available backups are unknown</source>
        <translation>was es enthält, ist nicht bekannt</translation>
    </message>
    <message>
        <source>Run “Check hosts” to test the connection to the repository and the key.</source>
        <translation>„Hosts prüfen“ sagt, ob es erreichbar ist und mit welchem Schlüssel.</translation>
    </message>
    <message>
        <source>Backups: the newest backup, %1, contains pages with checksum errors.</source>
        <translation>Backups: Das neueste, %1, hat Seiten mit falschen Prüfsummen.</translation>
    </message>
    <message>
        <source>data on the leader’s disk is corrupt, and older backups will eventually expire</source>
        <translation>die Daten auf der Platte des Leaders sind beschädigt, und ältere Backups werden mit der Zeit entfernt</translation>
    </message>
    <message>
        <source>Check the pgBackRest log for the affected files. Keep the last good backup.</source>
        <translation>Das Log von pgBackRest nennt die Dateien. Behalten Sie das letzte gute Backup.</translation>
    </message>
    <message>
        <source>%1 has diverged: it is %2 ahead of the leader.</source>
        <translation>%1 ist dem Leader um %2 voraus: Seine Daten gingen einen anderen Weg.</translation>
    </message>
    <message>
        <source>the member has written its own WAL and is not replicating; if the leader fails now, it is promoted without the latest commits</source>
        <translation>er schrieb eigenes WAL und folgt niemandem; geht der Leader jetzt verloren, übernimmt er ohne die letzten Zeilen</translation>
    </message>
    <message>
        <source>No other replica is following the leader, so this member may have the only copy of the latest commits. Compare the data before you reinitialize %1.</source>
        <translation>Niemand sonst folgt dem Leader; dies könnte also die einzige Kopie der letzten Zeilen sein. Vergleichen Sie sie, bevor Sie %1 neu kopieren.</translation>
    </message>
    <message>
        <source>the replica is not streaming: it is restoring WAL from the archive, cannot reach the leader, or has diverged</source>
        <translation>niemand sendet ihm WAL: Er liest das Archiv, erreicht den Leader nicht, oder seine Daten gingen einen anderen Weg</translation>
    </message>
    <message>
        <source>If the replica does not catch up, check the PostgreSQL log on %1. If the log reports unavailable WAL or an incorrect prev-link, reinitialize the replica.</source>
        <translation>Holt er nicht auf, sehen Sie in das Log von PostgreSQL auf %1. Fragt er dort vergeblich nach WAL oder findet er einen „incorrect prev-link“, kopieren Sie ihn neu.</translation>
    </message>
    <message>
        <source>Split-brain: %1 is accepting writes, although %2 is the leader.</source>
        <translation>Zwei Server nehmen Schreibzugriffe an: auch %1, obwohl %2 führt.</translation>
    </message>
    <message>
        <source>Patroni on this member is hung and has not demoted PostgreSQL; writes to it will be lost when it rejoins as a replica</source>
        <translation>sein Patroni hängt, und PostgreSQL macht weiter wie zuvor; was Clients dort schreiben, ist verloren, sobald es wieder folgt</translation>
    </message>
    <message>
        <source>Patroni on this member is not running and has not demoted PostgreSQL; writes to it will be lost when it rejoins as a replica</source>
        <translation>sein Patroni läuft nicht, und PostgreSQL macht weiter wie zuvor; was Clients dort schreiben, ist verloren, sobald es wieder folgt</translation>
    </message>
    <message>
        <source>Stop the member now: howdahctl stop PROJECT %1 patroni. Its data is not changed; save any rows that exist only there before you start it again.</source>
        <translation>Jetzt anhalten: howdahctl stop PROJEKT %1 patroni. Seine Daten bleiben, wie sie sind; sichern Sie, was nur dort steht, bevor Sie es wieder starten.</translation>
    </message>
    <message>
        <source>Block client access to the member and save the data written to it. Then run howdahctl start PROJECT %1 patroni to make it a replica.</source>
        <translation>Halten Sie Clients davon fern, und sichern Sie, was sie dort geschrieben haben; dann macht howdahctl start PROJEKT %1 patroni es zur Replika.</translation>
    </message>
    <message>
        <source>%1 is retaining WAL for a logical replication slot: %2.</source>
        <translation>%1 hält WAL für einen logischen Replikationsslot zurück: %2.</translation>
    </message>
    <message>
        <source>the slot was left behind by a leader change, and the disk is filling up</source>
        <translation>er blieb zurück, als ein anderes Mitglied übernahm, und die Platte läuft voll</translation>
    </message>
    <message>
        <source>If the slot has no consumer on %1, drop it there: SELECT pg_drop_replication_slot(&apos;%2&apos;).</source>
        <translation>Wenn dort niemand über ihn liest, löschen Sie ihn auf %1: SELECT pg_drop_replication_slot(&apos;%2&apos;).</translation>
    </message>
    <message>
        <source>the cluster reached timeline %1, but no running member is on that timeline; %2 is on timeline %3</source>
        <translation>der Cluster kam bis zur Zeitlinie %1, und kein laufendes Mitglied war dort: %2 ist auf %3</translation>
    </message>
    <message>
        <source>%1 is on the older timeline %2 but has a higher WAL position than %3 on timeline %4, so Patroni promotes neither</source>
        <translation>%1 ist auf der älteren Zeitlinie %2, und sein WAL reicht weiter als das von %3 auf %4; darum lässt Patroni keines von beiden führen</translation>
    </message>
    <message>
        <source>Bring %1 back online; no running member has the latest commits. Only if that is impossible, fail over and lose those commits: howdahctl failover PROJECT %2.</source>
        <translation>Bringen Sie %1 zurück: Nur dort stehen die neuesten Zeilen. Nur wenn das unmöglich ist, geht es ohne sie weiter: howdahctl failover PROJEKT %2.</translation>
    </message>
    <message>
        <source>A manual failover is required: howdahctl failover PROJECT %1. That member has the latest commits of all running members. Do not reinitialize any member until the failover completes.</source>
        <translation>Das endet nicht von selbst: howdahctl failover PROJEKT %1. Von denen, die laufen, hat es die neuesten Zeilen; kopieren Sie vorher kein Mitglied neu.</translation>
    </message>
    <message>
        <source>Settings on %1 differ from the cluster configuration: %2.</source>
        <translation>%1 richtet sich nicht nach den Einstellungen des Clusters: %2.</translation>
    </message>
    <message>
        <source>Deploy to revert the change, or add the value to the project to apply it to all members.</source>
        <translation>Ausrollen setzt es zurück; oder den Wert ins Projekt aufnehmen: dann haben ihn alle Mitglieder.</translation>
    </message>
    <message>
        <source>Correct the value in the project, where invalid values are marked, then deploy.</source>
        <translation>Im Projekt berichtigen und ausrollen; ein Wert, den PostgreSQL nicht lesen kann, ist dort markiert.</translation>
    </message>
    <message>
        <source>%1: PostgreSQL rejected line %2 of %3: %4.</source>
        <translation>%1: PostgreSQL nimmt Zeile %2 von %3 nicht an: %4.</translation>
    </message>
    <message>
        <source>PostgreSQL is still running with the previous configuration, but would fail to restart</source>
        <translation>es arbeitet mit dem weiter, was es zuvor gelesen hat, und könnte nicht wieder starten</translation>
    </message>
    <message>
        <source>etcd is out of space and cannot grant leases, so Patroni cannot elect a leader</source>
        <translation>etcd hat keinen Platz mehr und vergibt kein Lease, also kann Patroni keinen Leader bestimmen</translation>
    </message>
    <message>
        <source>Free space in etcd with Recover in the Cluster menu, or with howdahctl recover.</source>
        <translation>Platz in etcd schaffen (Wiederanlauf im Menü Cluster, oder howdahctl recover).</translation>
    </message>
    <message>
        <source>alarm %1 on %2</source>
        <translation>Alarm %1 von %2</translation>
    </message>
    <message>
        <source>etcd is out of space and rejects writes, so failover is not possible.</source>
        <translation>etcd hat keinen Platz mehr: es nimmt nichts Neues an, also könnte niemand den Cluster übernehmen.</translation>
    </message>
    <message>
        <source>%1 is not accepting new connections: %2.</source>
        <translation>%1 nimmt keine neuen Verbindungen an: %2.</translation>
    </message>
    <message>
        <source>Patroni does not detect the failure because it reuses an existing connection</source>
        <translation>Patroni merkt davon nichts, da es seine Verbindung behält</translation>
    </message>
    <message>
        <source>Check the load, memory and disks on %1. If the problem persists, power off the host to trigger a failover.</source>
        <translation>Last, Speicher und Platten von %1 ansehen. Bleibt es so, den Host ausschalten: dann übernimmt ein anderes Mitglied.</translation>
    </message>
    <message>
        <source>Check the load, memory and disks on %1, and the PostgreSQL log.</source>
        <translation>Last, Speicher und Platten von %1 ansehen, und das Protokoll von PostgreSQL.</translation>
    </message>
    <message>
        <source>%1 is not accepting new connections: all connection slots are in use.</source>
        <translation>%1 nimmt keine neuen Verbindungen an: alle sind vergeben.</translation>
    </message>
    <message>
        <source>Terminate idle sessions, or stop the application that is opening too many connections.</source>
        <translation>Sitzungen beenden, die nichts tun, oder die Anwendung anhalten, die so viele öffnet.</translation>
    </message>
    <message>
        <source>%1: PostgreSQL rejected the login used for health checks: %2.</source>
        <translation>%1: PostgreSQL lässt niemanden ein, der sagen könnte, wie es ihm geht: %2.</translation>
    </message>
    <message>
        <source>Allow the operating system user postgres to log in over the local socket (“local all postgres peer” in pg_hba.conf).</source>
        <translation>Den Systembenutzer postgres über den lokalen Socket anmelden lassen („local all postgres peer“ in pg_hba.conf).</translation>
    </message>
    <message>
        <source>Could not check whether %1 accepts connections: %2.</source>
        <translation>Ob %1 Verbindungen annimmt, ließ sich nicht prüfen: %2.</translation>
    </message>
    <message>
        <source>Run psql on %1 as the postgres user.</source>
        <translation>psql auf %1 als Benutzer postgres ausführen.</translation>
    </message>
    <message>
        <source>the last %1 connections are reserved for superusers</source>
        <translation>die letzten %1 sind für Superuser</translation>
    </message>
    <message>
        <source>Terminate idle sessions, or stop the application that is opening too many connections. Increasing max_connections requires a restart.</source>
        <translation>Sitzungen beenden, die nichts tun, oder die Anwendung anhalten, die so viele öffnet. max_connections zu erhöhen braucht einen Neustart.</translation>
    </message>
    <message>
        <source>replication slot %1 retains %2 of WAL that its consumer has not read</source>
        <translation>der Replikationsslot %1 hält %2 WAL für jemanden, der es nicht abholt</translation>
    </message>
    <message>
        <source>Free space or enlarge the disk; when it is full, this etcd member stops and no longer counts toward quorum.</source>
        <translation>Platz schaffen oder die Platte vergrößern: ist sie voll, endet etcd, und seine Stimme fehlt.</translation>
    </message>
    <message>
        <source>Free space or enlarge the disk; the operating system and services write their files and logs to it.</source>
        <translation>Platz schaffen oder die Platte vergrößern: System und Dienste schreiben dort ihre Dateien und Protokolle.</translation>
    </message>
    <message>
        <source>%1: %2 has only %3 free inodes.</source>
        <translation>%1: %2 hat nur noch für %3 Dateien Platz, so groß es auch ist.</translation>
    </message>
    <message>
        <source>a large number of small files is using up the inodes</source>
        <translation>viele kleine Dateien haben seine Inodes aufgebraucht</translation>
    </message>
    <message>
        <source>Find the directory with the most files (du --inodes -x %1), and remove the files that you do not need.</source>
        <translation>Das Verzeichnis mit den meisten Dateien suchen (du --inodes -x %1) und entfernen, was niemand braucht.</translation>
    </message>
    <message>
        <source>%1: %2 WAL files (%3) are waiting to be archived, the oldest for %4.</source>
        <translation>%1: %2 WAL-Dateien (%3) warten auf das Archiv, die älteste seit %4.</translation>
    </message>
    <message>
        <source>At this rate, the disk will be full in %1.</source>
        <translation>Geht es so weiter, ist seine Platte in %1 voll.</translation>
    </message>
    <message>
        <source>WAL is being generated faster than it can be archived</source>
        <translation>es wird mehr geschrieben, als das Repository in derselben Zeit aufnimmt</translation>
    </message>
    <message>
        <source>%1: port %2 has no available backend, so read-only clients cannot connect.</source>
        <translation>%1: Port %2 führt zu niemandem: wer dort liest, ist ausgesperrt.</translation>
    </message>
    <message>
        <source>no replica is available to this load balancer</source>
        <translation>es hat keine Replika, die dient</translation>
    </message>
    <message>
        <source>Bring a replica back online. Until then, read-only clients can use port %1.</source>
        <translation>Eine Replika zurückbringen. Bis dahin nimmt Port %1 auch Leser an.</translation>
    </message>
    <message>
        <source>%1 is not accepting new connections: %2 of %3 connections are in use.</source>
        <translation>%1 nimmt keine neuen Verbindungen an: %2 von %3 sind vergeben.</translation>
    </message>
    <message>
        <source>another server is using the PostgreSQL port on %1</source>
        <translation>ein anderer Server hat den Port von PostgreSQL auf %1</translation>
    </message>
    <message>
        <source>Deploy again. The plan identifies the conflicting server, and permanently disables it if it is Debian’s default cluster.</source>
        <translation>Erneut ausrollen: Der Plan nennt diesen Server und hält Debians eigenen auf Dauer fern.</translation>
    </message>
    <message>
        <source>%1 cannot start: port %3 is in use by %2.</source>
        <translation>%1 kann nicht starten: %2 hat Port %3.</translation>
    </message>
    <message>
        <source>that server does not belong to this cluster</source>
        <translation>er gehört nicht zu diesem Cluster</translation>
    </message>
    <message>
        <source>Deploy again to stop the conflicting server and disable it at boot. Its data is kept.</source>
        <translation>Erneut ausrollen: Das hält ihn an und lässt ihn nicht mehr mit dem Host starten. Seine Daten bleiben.</translation>
    </message>
    <message>
        <source>Stop the conflicting server and disable it at boot.</source>
        <translation>Halten Sie ihn an, und lassen Sie ihn nicht mehr mit dem Host starten.</translation>
    </message>
    <message>
        <source>At the next boot of %1, PostgreSQL %2 will occupy port %3.</source>
        <translation>Beim nächsten Start von %1 nimmt PostgreSQL %2 Port %3.</translation>
    </message>
    <message>
        <source>Debian starts that server first, which prevents this cluster’s server from starting</source>
        <translation>Debian startet ihn vor dem Server dieses Clusters, der dann nicht starten kann</translation>
    </message>
    <message>
        <source>Deploy again to disable the conflicting server. Its data is kept.</source>
        <translation>Erneut ausrollen: Dann startet er nicht mehr. Seine Daten bleiben.</translation>
    </message>
    <message>
        <source>the updated software takes effect only after a restart</source>
        <translation>was die Aktualisierung behoben hat, wirkt erst nach einem Neustart</translation>
    </message>
    <message>
        <source>%1 is running PostgreSQL %2, but %3 is installed.</source>
        <translation>Auf %1 läuft PostgreSQL %2, und %3 ist installiert.</translation>
    </message>
    <message>
        <source>%1 is running Patroni %2, but %3 is installed.</source>
        <translation>Auf %1 läuft Patroni %2, und %3 ist installiert.</translation>
    </message>
    <message>
        <source>%1: %2 of %3 connections are in use.</source>
        <translation>%1: %2 von %3 Verbindungen sind belegt.</translation>
    </message>
    <message>
        <source>Correct the file before the next restart.</source>
        <translation>Vor dem nächsten Neustart korrigieren.</translation>
    </message>
    <message>
        <source>If possible, bring %1 back online first, in case it has newer commits.</source>
        <translation>Wenn möglich, zuerst %1 zurückbringen: Dort können neuere Zeilen sein.</translation>
    </message>
    <message>
        <source>%1 cannot connect to PostgreSQL on %2; client connections hang.</source>
        <translation>%1 kommt nicht zu PostgreSQL auf %2 durch: Clients hängen.</translation>
    </message>
    <message>
        <source>the load balancer can reach Patroni (port %1) but not PostgreSQL (port %2)</source>
        <translation>Patronis Port %1 ist für ihn offen, PostgreSQLs Port %2 nicht</translation>
    </message>
    <message>
        <source>Allow connections from %1 to port %2 on %3. A firewall on the network or on %3 is blocking them.</source>
        <translation>%1 muss Port %2 von %3 erreichen: Eine Firewall dazwischen oder auf %3 verhindert es.</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n corrupt page(s) detected in database %2.</source>
        <translation>
            <numerusform>%1: %n Seite der Datenbank %2 war beim Lesen beschädigt.</numerusform>
            <numerusform>%1: %n Seiten der Datenbank %2 waren beim Lesen beschädigt.</numerusform>
        </translation>
    </message>
    <message>
        <source>checksum verification failed; the disk, the memory or another program has altered the data</source>
        <translation>ihre Prüfsumme stimmt nicht: Platte, Arbeitsspeicher oder ein Programm hat die Daten verändert</translation>
    </message>
    <message>
        <source>Switch over to a member that does not have this alert, then reinitialize %1. Keep the last good backup.</source>
        <translation>Zu einem Mitglied ohne diese Meldung wechseln, dann %1 neu kopieren (neu initialisieren). Die letzte gute Sicherung aufheben.</translation>
    </message>
    <message>
        <source>Reinitialize %1. If the corruption recurs, its disk or memory is faulty.</source>
        <translation>%1 neu kopieren (neu initialisieren). Kommt es wieder vor, liegt es an Platte oder Arbeitsspeicher.</translation>
    </message>
    <message>
        <source>Transaction ID wraparound: database %1 stops accepting writes in %2 million transactions.</source>
        <translation>Die Datenbank %1 nimmt nach weiteren %2 Millionen Transaktionen nichts mehr an.</translation>
    </message>
    <message>
        <source>autovacuum is not freezing the oldest rows: it is too slow, or is held back by a long-running transaction, a prepared transaction or a replication slot</source>
        <translation>Autovacuum kommt nicht an ihre ältesten Zeilen: Eine offen gebliebene oder vorbereitete Transaktion oder ein Replikations-Slot hält es auf, oder es ist zu langsam</translation>
    </message>
    <message>
        <source>Find and remove the blocker (pg_stat_activity, pg_prepared_xacts, pg_replication_slots), then run VACUUM (FREEZE) in %1.</source>
        <translation>Beenden, was es aufhält (pg_stat_activity, pg_prepared_xacts, pg_replication_slots), dann VACUUM (FREEZE) in %1.</translation>
    </message>
    <message>
        <source>WAL replay is paused on %1; changes from the leader are not being applied.</source>
        <translation>%1 wendet nichts von dem an, was der Leader schreibt: Das Nachspielen ist angehalten.</translation>
    </message>
    <message>
        <source>pg_wal_replay_pause() was called; queries on this replica return stale data, and its disk is filling up</source>
        <translation>jemand hat pg_wal_replay_pause() aufgerufen; wer dort liest, sieht alte Daten, und die Platte füllt sich</translation>
    </message>
    <message>
        <source>Run on %1: SELECT pg_wal_replay_resume().</source>
        <translation>Auf %1: SELECT pg_wal_replay_resume().</translation>
    </message>
    <message>
        <source>Patroni on %1 is running but not responding.</source>
        <translation>Patroni auf %1 hängt: Es läuft und antwortet nicht.</translation>
    </message>
    <message>
        <source>PostgreSQL on this member keeps its current state and is no longer managed</source>
        <translation>sein PostgreSQL läuft weiter wie bisher, und niemand kümmert sich darum</translation>
    </message>
    <message>
        <source>Restart Patroni: howdahctl stop PROJECT %1 patroni, then howdahctl start PROJECT %1 patroni.</source>
        <translation>Anhalten und wieder starten: howdahctl stop PROJEKT %1 patroni, dann howdahctl start PROJEKT %1 patroni.</translation>
    </message>
    <message>
        <source>%1: %2 is not enabled at boot.</source>
        <translation>Auf %1 startet %2 nicht mit dem Host.</translation>
    </message>
    <message>
        <source>the unit was disabled; it keeps running only until the next reboot</source>
        <translation>jemand hat das abgeschaltet; es läuft bis zum nächsten Neustart</translation>
    </message>
    <message>
        <source>Deploy again to enable it.</source>
        <translation>Erneut bereitstellen: Das schaltet es ein.</translation>
    </message>
    <message>
        <source>Backups: timer %1 is inactive on %2.</source>
        <translation>Sicherungen: Der Timer %1 ist auf %2 aus.</translation>
    </message>
    <message>
        <source>these scheduled backups do not run while %1 is the leader</source>
        <translation>solange %1 führt, macht niemand diese Sicherungen</translation>
    </message>
    <message>
        <source>Reset the parameter on %1 (ALTER SYSTEM RESET %2; SELECT pg_reload_conf()), or add it to the project to apply it to all members.</source>
        <translation>Auf %1 zurücknehmen (ALTER SYSTEM RESET %2; SELECT pg_reload_conf()) oder allen Mitgliedern geben: Es kann ein Parameter des Projekts sein.</translation>
    </message>
    <message>
        <source>%1 reports: %2</source>
        <translation>%1 sagt: %2</translation>
    </message>
    <message>
        <source>The clock on %1 is %2 s ahead of the clock on %3.</source>
        <translation>Die Uhr von %1 geht gegenüber der von %3 um %2 s vor.</translation>
    </message>
    <message>
        <source>The clock on %1 is %2 s behind the clock on %3.</source>
        <translation>Die Uhr von %1 geht gegenüber der von %3 um %2 s nach.</translation>
    </message>
    <message>
        <source>This computer’s clock is %1 s behind the clock on %2.</source>
        <translation>Die Uhr dieses Computers geht gegenüber der von %2 um %1 s nach.</translation>
    </message>
    <message>
        <source>This computer’s clock is %1 s ahead of the clock on %2.</source>
        <translation>Die Uhr dieses Computers geht gegenüber der von %2 um %1 s vor.</translation>
    </message>
    <message>
        <source>Run timedatectl on both machines to find out which clock is wrong.</source>
        <translation>Nachsehen, welche der beiden falsch geht: timedatectl.</translation>
    </message>
    <message>
        <source>Reinitialize the member now: howdahctl reinit PROJECT %1.</source>
        <translation>Kopieren Sie ihn jetzt neu: howdahctl reinit PROJECT %1.</translation>
    </message>
    <message>
        <source>the current leader keeps its role only while it can reach every member</source>
        <translation>ein laufender Leader macht nur weiter, solange jedes Mitglied ihn bestätigt</translation>
    </message>
    <message>
        <source>the current leader becomes read-only when ttl expires</source>
        <translation>ein laufender Leader nimmt nach ttl nur noch Lesezugriffe an</translation>
    </message>
    <message>
        <source>the etcd members on %1 are running but cannot reach each other</source>
        <translation>%1 laufen und erreichen einander nicht</translation>
    </message>
    <message>
        <source>etcd has no quorum (%1 of %2 members running, %3 required); Patroni cannot elect a leader.</source>
        <translation>etcd: %1 von %2 laufen, %3 müssen sich einig sein: Patroni kann keinen Leader bestimmen.</translation>
    </message>
    <message>
        <source>Allow connections between the etcd members on TCP port %1.</source>
        <translation>Lassen Sie sie einander über TCP %1 erreichen.</translation>
    </message>
    <message>
        <source>Cluster %1 has not been deployed yet.</source>
        <translation>Auf den Hosts ist noch nichts vom Cluster %1.</translation>
    </message>
    <message>
        <source>Deploy it from the Review page of the desktop app, or with howdahctl deploy.</source>
        <translation>Rollen Sie ihn aus (Prüfen im Fenster, oder howdahctl deploy).</translation>
    </message>
    <message>
        <source>A switchover to %1 is scheduled for %2.</source>
        <translation>Ein Switchover auf %1 ist für %2 geplant.</translation>
    </message>
    <message>
        <source>this host is the leader; if it is down, clients cannot write until a replica is promoted, within %1 s</source>
        <translation>er ist der Leader: Ist er aus, kann niemand schreiben, bis binnen %1 s ein anderes Mitglied übernimmt</translation>
    </message>
    <message>
        <source>no other load balancer is available; if this host is down, clients that use it cannot connect</source>
        <translation>es gibt keinen anderen Load-Balancer: Ist er aus, sind Clients ausgesperrt, die über ihn kommen</translation>
    </message>
    <message>
        <source>old data directories are using space (%1); remove those that you no longer need</source>
        <translation>daneben liegen alte Kopien der Daten (%1): Entfernen Sie die, die niemand braucht</translation>
    </message>
    <message>
        <source>Run a rolling update: howdahctl update PROJECT.</source>
        <translation>In Kraft setzen, ein Host nach dem anderen: howdahctl update PROJECT.</translation>
    </message>
    <message>
        <source>%1 is still running binaries or libraries that an update has replaced: %2.</source>
        <translation>Auf %1 läuft noch Code, den ein Update ersetzt hat: %2.</translation>
    </message>
    <message>
        <source>the leader runs a newer version than a replica, which may be unable to replay all of its WAL</source>
        <translation>der Leader ist neuer als eine Replika, die vielleicht nicht sein ganzes WAL versteht</translation>
    </message>
    <message>
        <source>failover may not work when Patroni 4 is mixed with versions before 3.1</source>
        <translation>mit Patroni 4 neben einem vor 3.1 kann ein Failover ausbleiben</translation>
    </message>
    <message>
        <source>etcd members must not differ by more than one minor version</source>
        <translation>die Stimmen von etcd dürfen höchstens eine Nebenversion auseinander sein</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>The hosts run different versions of %1: %2.</source>
        <translation>%1 läuft in mehreren Versionen: %2.</translation>
    </message>
    <message>
        <source>some hosts have not been updated yet; these versions are compatible</source>
        <translation>noch ist nicht jeder Host aktualisiert; diese Versionen passen zusammen</translation>
    </message>
    <message>
        <source>Update the remaining hosts: howdahctl update PROJECT.</source>
        <translation>Aktualisieren Sie die übrigen: howdahctl update PROJEKT.</translation>
    </message>
    <message>
        <source>pgBackRest was disabled on %1 with “pgbackrest stop”. To enable it again, remove the stop file: %2</source>
        <translation>Jemand hat auf %1 „pgbackrest stop“ ausgeführt. Ist das erledigt, entfernen Sie die Stoppdatei: %2</translation>
    </message>
    <message>
        <source>%1 is not receiving WAL, although it reports that it is streaming.</source>
        <translation>%1 bekommt kein WAL, obwohl es Streaming meldet.</translation>
    </message>
    <message>
        <source>no member has a replication connection from this replica; queries on it return stale data</source>
        <translation>kein Mitglied hat eine Verbindung von ihm; seine Leser sehen alte Daten</translation>
    </message>
    <message>
        <source>The replica should reconnect within a minute. If it does not, check the network and the PostgreSQL log on %1.</source>
        <translation>Es verbindet sich binnen einer Minute neu. Sehen Sie sonst nach seinem Netz und in das Log von PostgreSQL auf %1.</translation>
    </message>
    <message>
        <source>Check the PostgreSQL log on %1 for the archive_command error. The command must work on every member.</source>
        <translation>Suchen Sie den Fehler von archive_command im Log von PostgreSQL auf %1. Der Befehl muss auf jedem Mitglied funktionieren.</translation>
    </message>
    <message>
        <source>archive_command is blocked because the repository is not responding; changes after the last archived WAL file cannot be restored</source>
        <translation>das Repository antwortet nicht: archive_command wartet darauf, und nichts nach dem letzten archivierten WAL lässt sich wiederherstellen</translation>
    </message>
    <message>
        <source>Backups: %1 cannot read the repository: %2.</source>
        <translation>Backups: %1 kann das Repository nicht lesen: %2.</translation>
    </message>
    <message>
        <source>archiving and backups fail while this member is the leader, and it cannot run a restore</source>
        <translation>Archivierung und Backups schlagen fehl, solange dieses Mitglied der Leader ist, und es kann keine Wiederherstellung ausführen</translation>
    </message>
    <message>
        <source>Deploy to restore the host&apos;s pgBackRest configuration. If the error persists, check the host&apos;s instance role and route to the bucket, or its repository mount.</source>
        <translation>Rollen Sie aus, um seine pgBackRest-Konfiguration wiederherzustellen. Bleibt der Fehler, prüfen Sie auf diesem Host die Instanzrolle und die Route zum Bucket oder die Einhängung des Repositorys.</translation>
    </message>
    <message>
        <source>PostgreSQL is down on %1, or has only just started</source>
        <translation>PostgreSQL läuft auf %1 nicht oder wurde gerade erst gestartet</translation>
    </message>
    <message>
        <source>Resolve the alerts for %1 first.</source>
        <translation>Beheben Sie zuerst die Alarme für %1.</translation>
    </message>
    <message>
        <source>Do not fail over yet: %1 may have the latest commits, and its data disk is not mounted.</source>
        <translation>Führen Sie noch keinen Failover aus: %1 hat womöglich die letzten Commits, und seine Datenplatte ist nicht eingehängt.</translation>
    </message>
    <message>
        <source>the server’s files in /dev/shm were removed, for example by systemd-logind (RemoveIPC)</source>
        <translation>die Dateien des Servers in /dev/shm wurden entfernt, zum Beispiel durch RemoveIPC von systemd-logind</translation>
    </message>
    <message>
        <source>Restart PostgreSQL: howdahctl restart PROJECT %1.</source>
        <translation>Starten Sie PostgreSQL neu: howdahctl restart PROJECT %1.</translation>
    </message>
    <message>
        <source>Fix the error. If logins still fail, restart PostgreSQL: howdahctl restart PROJECT %1.</source>
        <translation>Beheben Sie den Fehler. Wenn Anmeldungen weiter scheitern, starten Sie PostgreSQL neu: howdahctl restart PROJECT %1.</translation>
    </message>
    <message>
        <source>Extend the range in that database: %1.</source>
        <translation>Erweitern Sie den Wertebereich in dieser Datenbank: %1.</translation>
    </message>
    <message>
        <source>Extend the range in that database; this locks and rewrites the table: %1.</source>
        <translation>Erweitern Sie den Wertebereich in dieser Datenbank; das sperrt die Tabelle und schreibt sie neu: %1.</translation>
    </message>
    <message>
        <source>Sequence %1 in database %2 has used %3 % of its range.</source>
        <translation>Die Sequenz %1 in der Datenbank %2 hat %3 % ihres Wertebereichs verbraucht.</translation>
    </message>
    <message>
        <source>inserts will fail when the sequence reaches its limit</source>
        <translation>an der Grenze schlagen Einfügungen fehl</translation>
    </message>
    <message>
        <source>These roles cannot log in with their MD5 passwords: %1.</source>
        <translation>Rollen mit einem MD5-Passwort können sich damit nicht anmelden: %1.</translation>
    </message>
    <message>
        <source>pg_hba.conf requires SCRAM-SHA-256</source>
        <translation>pg_hba.conf verlangt SCRAM-SHA-256</translation>
    </message>
    <message>
        <source>Set each password again in psql on the leader: SET password_encryption = &apos;scram-sha-256&apos;; \password %1</source>
        <translation>Setzen Sie jedes Passwort in psql auf dem Leader neu: SET password_encryption = &apos;scram-sha-256&apos;; \password %1</translation>
    </message>
    <message>
        <source>The sequences of some databases could not be checked.</source>
        <translation>Die Sequenzen einiger Datenbanken konnten nicht geprüft werden.</translation>
    </message>
    <message>
        <source>If this persists, query pg_sequences in each database on the leader.</source>
        <translation>Bleibt es dabei, fragen Sie auf dem Leader pg_sequences in jeder Datenbank ab.</translation>
    </message>
    <message>
        <source>%1 is %2 on %3.</source>
        <translation>%1 ist %2 auf %3.</translation>
    </message>
    <message>
        <source>Run on %1: ALTER SYSTEM RESET %2; SELECT pg_reload_conf().</source>
        <translation>Führen Sie auf %1 aus: ALTER SYSTEM RESET %2; SELECT pg_reload_conf().</translation>
    </message>
    <message>
        <source>Set %1 to %2 in postgres.parameters and deploy.</source>
        <translation>Setzen Sie %1 in postgres.parameters auf %2, und rollen Sie aus.</translation>
    </message>
    <message>
        <source>autovacuum does not remove dead rows or update statistics</source>
        <translation>autovacuum entfernt keine toten Zeilen und aktualisiert keine Statistiken</translation>
    </message>
    <message>
        <source>queries ignore corrupt pages and can return wrong results</source>
        <translation>Abfragen ignorieren beschädigte Seiten und können falsche Ergebnisse liefern</translation>
    </message>
    <message>
        <source>a power failure can corrupt the database</source>
        <translation>ein Stromausfall kann die Datenbank beschädigen</translation>
    </message>
    <message>
        <source>a power failure can corrupt pages, and pg_rewind cannot rejoin a former leader</source>
        <translation>ein Stromausfall kann Seiten beschädigen, und pg_rewind kann einen früheren Leader nicht wieder aufnehmen</translation>
    </message>
    <message>
        <source>this host is the leader, and automatic failover is paused; if it is down, clients cannot write until you resume or fail over</source>
        <translation>er ist der Leader, und der automatische Failover ist pausiert: Ist er ausgefallen, können Clients erst wieder schreiben, wenn Sie fortsetzen oder einen Failover ausführen</translation>
    </message>
    <message>
        <source>the replica did not follow the last leader change; if the old leader crashed, it may be waiting for the rest of an incomplete WAL record</source>
        <translation>es ist dem letzten Wechsel des Leaders nicht gefolgt; nach einem Absturz des alten Leaders wartet es womöglich auf den Rest eines unvollständigen WAL-Eintrags</translation>
    </message>
    <message>
        <source>If the cluster is idle, run SELECT txid_current(), pg_switch_wal() on %1 several times. If %2 stays on the old timeline, reinitialize it.</source>
        <translation>Wenn der Cluster untätig ist, führen Sie auf %1 mehrmals SELECT txid_current(), pg_switch_wal() aus. Bleibt %2 auf der alten Timeline, initialisieren Sie es neu.</translation>
    </message>
    <message>
        <source>PostgreSQL cannot start on %1: %2 is not mounted.</source>
        <translation>PostgreSQL kann auf %1 nicht starten: %2 ist nicht eingehängt.</translation>
    </message>
    <message>
        <source>the data directory is on that disk, which was unmounted or was not available in time at boot</source>
        <translation>das Datenverzeichnis liegt auf dieser Platte, die beim Booten fehlte, zu spät erschien oder ausgehängt wurde</translation>
    </message>
    <message>
        <source>PostgreSQL is down on %1: %2 is full.</source>
        <translation>PostgreSQL läuft auf %1 nicht: %2 ist voll.</translation>
    </message>
    <message>
        <source>PostgreSQL is stopped on %1, and Patroni does not start it while the cluster is paused.</source>
        <translation>PostgreSQL ist auf %1 gestoppt, und Patroni startet es nicht, solange der Cluster pausiert ist.</translation>
    </message>
    <message>
        <source>Resume automatic failover in Monitor, or with howdahctl resume PROJECT.</source>
        <translation>Setzen Sie den automatischen Failover fort: im Monitor oder mit howdahctl resume PROJECT.</translation>
    </message>
    <message>
        <source>PostgreSQL has failed on %1.</source>
        <translation>PostgreSQL ist auf %1 ausgefallen.</translation>
    </message>
    <message>
        <source>Fix the error, then resume automatic failover: howdahctl resume PROJECT.</source>
        <translation>Beheben Sie den Fehler, und setzen Sie dann den automatischen Failover fort: howdahctl resume PROJECT.</translation>
    </message>
    <message>
        <source>Fix the error; Patroni keeps trying to start PostgreSQL. For the full log, run howdahctl logs PROJECT %1.</source>
        <translation>Beheben Sie den Fehler; Patroni versucht weiter, PostgreSQL zu starten. Das ganze Log zeigt howdahctl logs PROJECT %1.</translation>
    </message>
    <message>
        <source>The leader %1 is not in the project.</source>
        <translation>Der Leader %1 steht nicht im Projekt.</translation>
    </message>
    <message>
        <source>%1 is a member of the cluster but is not in the project.</source>
        <translation>%1 ist Mitglied des Clusters, steht aber nicht im Projekt.</translation>
    </message>
    <message>
        <source>the project file may be out of date; Patroni is the only source of information about this member</source>
        <translation>die Projektdatei ist möglicherweise veraltet; über dieses Mitglied ist nur bekannt, was Patroni meldet</translation>
    </message>
    <message>
        <source>Open the current project file, or add %1 to the project as a database host.</source>
        <translation>Öffnen Sie die aktuelle Projektdatei, oder fügen Sie %1 dem Projekt als Datenbank-Host hinzu.</translation>
    </message>
    <message>
        <source>HAProxy on %1 is not configured with this member and routes no writes to it</source>
        <translation>HAProxy auf %1 ist nicht mit diesem Mitglied konfiguriert und leitet keine Schreibzugriffe dorthin</translation>
    </message>
    <message>
        <source>Take a full backup now: howdahctl backup PROJECT --type full.</source>
        <translation>Erstellen Sie jetzt ein Vollbackup: howdahctl backup PROJECT --type full.</translation>
    </message>
    <message>
        <source>Backups: the newest backup, %1, is not in the history of the cluster&apos;s timeline %2.</source>
        <translation>Backups: Das neueste Backup, %1, gehört nicht zur Historie der Timeline %2 des Clusters.</translation>
    </message>
    <message>
        <source>this backup cannot be recovered to the current state of the cluster</source>
        <translation>es lässt sich nicht bis zur Gegenwart wiederherstellen</translation>
    </message>
    <message>
        <source>Backups: WAL file %1 is missing from the archive (%2 missing since backup %3).</source>
        <translation>Backups: Die WAL-Datei %1 fehlt im Archiv (fehlend seit Backup %3: %2).</translation>
    </message>
    <message>
        <source>a restore stops at the gap and loses all later transactions</source>
        <translation>eine Wiederherstellung endet an der Lücke und verliert alle späteren Transaktionen</translation>
    </message>
    <message>
        <source>Backups: only the newest 128 GiB of WAL were checked for gaps.</source>
        <translation>Backups: Nur die neuesten 128 GiB WAL wurden auf Lücken geprüft.</translation>
    </message>
    <message>
        <source>more than 128 GiB of WAL has been written since backup %1</source>
        <translation>seit Backup %1 wurde mehr WAL geschrieben</translation>
    </message>
    <message>
        <source>Take backups more often; this also shortens a restore.</source>
        <translation>Erstellen Sie häufiger Backups; das verkürzt auch eine Wiederherstellung.</translation>
    </message>
    <message>
        <source>Backups: the archive contains timeline %1, but the cluster is on timeline %2.</source>
        <translation>Backups: Das Archiv enthält Timeline %1, aber der Cluster ist auf Timeline %2.</translation>
    </message>
    <message>
        <source>another server, such as a restore test, was promoted with archiving on; restores and restarted replicas may follow its timeline</source>
        <translation>ein anderer Server, etwa ein Wiederherstellungstest, wurde mit aktiver Archivierung hochgestuft; Wiederherstellungen und neu gestartete Replikas können seiner Timeline folgen</translation>
    </message>
    <message>
        <source>Stop that server. Then switch over (howdahctl switchover PROJECT), which starts a later timeline.</source>
        <translation>Stoppen Sie diesen Server. Führen Sie dann einen Switchover aus (howdahctl switchover PROJECT); er beginnt eine spätere Timeline.</translation>
    </message>
    <message>
        <source>Stop that server. Then move the history files and directories of timeline %1 and later out of %2 in the repository, and remove those history files from pg_wal on each member.</source>
        <translation>Stoppen Sie diesen Server. Verschieben Sie dann im Repository die History-Dateien und Verzeichnisse ab Timeline %1 aus %2, und entfernen Sie diese History-Dateien auf jedem Mitglied aus pg_wal.</translation>
    </message>
    <message>
        <source>Afterwards, restart Patroni on any replica that is stuck in startup.</source>
        <translation>Starten Sie danach Patroni auf jeder Replika neu, die beim Start hängt.</translation>
    </message>
    <message>
        <source>Backups: the newest backup, %1, cannot be restored: %2 is missing (%3 missing in total).</source>
        <translation>Backups: Das neueste Backup, %1, lässt sich nicht wiederherstellen: %2 fehlt (insgesamt fehlend: %3).</translation>
    </message>
    <message>
        <source>files were removed from the repository, for example by a bucket lifecycle rule</source>
        <translation>Dateien wurden aus dem Repository entfernt, etwa durch eine Lifecycle-Regel des Buckets</translation>
    </message>
    <message>
        <source>Backups: the check for missing files did not complete.</source>
        <translation>Backups: Die Prüfung auf fehlende Dateien wurde nicht abgeschlossen.</translation>
    </message>
    <message>
        <source>If this persists, run pgbackrest --stanza=%1 verify as postgres on %2.</source>
        <translation>Bleibt es dabei, führen Sie auf %2 als postgres pgbackrest --stanza=%1 verify aus.</translation>
    </message>
    <message>
        <source>To drop the slot, remove it from postgres.slots if it is listed there, and run on %1: SELECT pg_drop_replication_slot(&apos;%2&apos;).</source>
        <translation>Um den Slot zu löschen, entfernen Sie ihn gegebenenfalls aus postgres.slots, und führen Sie auf %1 aus: SELECT pg_drop_replication_slot(&apos;%2&apos;).</translation>
    </message>
    <message>
        <source>%1: the replication slot of member %2 is invalidated.</source>
        <translation>%1: Der Replikationsslot des Mitglieds %2 ist ungültig.</translation>
    </message>
    <message>
        <source>the slot no longer retains WAL, and PostgreSQL 18 and later refuse to stream from it</source>
        <translation>der Slot hält kein WAL mehr zurück, und PostgreSQL streamt ab Version 18 nicht mehr über ihn</translation>
    </message>
    <message>
        <source>Deploy the project to recreate the slot. If %1 still does not stream, reinitialize it.</source>
        <translation>Rollen Sie das Projekt aus, um den Slot neu anzulegen. Streamt %1 dann noch nicht, initialisieren Sie das Mitglied neu.</translation>
    </message>
    <message>
        <source>%1: replication slot %2 is invalidated.</source>
        <translation>%1: Der Replikationsslot %2 ist ungültig.</translation>
    </message>
    <message>
        <source>its consumer cannot resume and must be resynchronized with a new slot</source>
        <translation>sein Abnehmer kann nicht fortfahren und muss mit einem neuen Slot neu synchronisiert werden</translation>
    </message>
    <message>
        <source>%1: replication slot %2 retains %3 of WAL.</source>
        <translation>%1: Der Replikationsslot %2 hält %3 WAL zurück.</translation>
    </message>
    <message>
        <source>%1: replication slot %2 is inactive and retains %3 of WAL.</source>
        <translation>%1: Der Replikationsslot %2 ist inaktiv und hält %3 WAL zurück.</translation>
    </message>
    <message>
        <source>the slot will be invalidated after another %1 of WAL</source>
        <translation>nach weiteren %1 wird er ungültig</translation>
    </message>
    <message>
        <source>WAL accumulates until the disk is full</source>
        <translation>WAL sammelt sich an, bis die Platte voll ist</translation>
    </message>
    <message>
        <source>Check that the slot’s consumer is running and keeping up.</source>
        <translation>Prüfen Sie, ob sein Abnehmer läuft und Schritt hält.</translation>
    </message>
    <message>
        <source>End the transaction, or terminate the session: howdahctl activity PROJECT %1 --terminate %2.</source>
        <translation>Beenden Sie die Transaktion oder die Sitzung: howdahctl activity PROJECT %1 --terminate %2.</translation>
    </message>
    <message>
        <source>%1: session %2 (user %3) has been idle in transaction for %4.</source>
        <translation>%1: Die Sitzung %2 von %3 ist in einer Transaktion untätig (Dauer: %4).</translation>
    </message>
    <message>
        <source>the session holds its locks and can prevent VACUUM from removing dead rows</source>
        <translation>sie behält ihre Sperren und kann VACUUM daran hindern, tote Zeilen zu entfernen</translation>
    </message>
    <message>
        <source>%1: session %2 (user %3) has been waiting for a lock for %4.</source>
        <translation>%1: Die Sitzung %2 von %3 wartet auf eine Sperre (Dauer: %4).</translation>
    </message>
    <message>
        <source>other sessions may queue behind it until all connections are in use</source>
        <translation>weitere Sitzungen können sich dahinter stauen, bis alle Verbindungen belegt sind</translation>
    </message>
    <message>
        <source>Find and end the blocking transaction: howdahctl activity PROJECT %1.</source>
        <translation>Suchen und beenden Sie die blockierende Transaktion: howdahctl activity PROJECT %1.</translation>
    </message>
    <message>
        <source>session %1 is holding back the xmin horizon</source>
        <translation>die Sitzung %1 hält den xmin-Horizont zurück</translation>
    </message>
    <message>
        <source>standby %1 is holding back the xmin horizon</source>
        <translation>der Standby %1 hält den xmin-Horizont zurück</translation>
    </message>
    <message>
        <source>End the oldest transaction on that standby.</source>
        <translation>Beenden Sie die älteste Transaktion auf diesem Standby.</translation>
    </message>
    <message>
        <source>replication slot %1 is holding back the xmin horizon</source>
        <translation>der Replikationsslot %1 hält den xmin-Horizont zurück</translation>
    </message>
    <message>
        <source>Start the slot&apos;s consumer or end its oldest transaction. Drop the slot if it is unused.</source>
        <translation>Starten Sie den Abnehmer des Slots, oder beenden Sie dessen älteste Transaktion. Löschen Sie den Slot, wenn er ungenutzt ist.</translation>
    </message>
    <message>
        <source>%1: VACUUM cannot remove the dead rows of the last %2 million transactions.</source>
        <translation>%1: VACUUM kann die toten Zeilen der letzten %2 Millionen Transaktionen nicht entfernen.</translation>
    </message>
    <message>
        <source>Prepared transaction %1 in database %2 has been open for %3.</source>
        <translation>Die vorbereitete Transaktion %1 in der Datenbank %2 ist noch offen (Dauer: %3).</translation>
    </message>
    <message>
        <source>the transaction holds its locks and prevents VACUUM from removing dead rows, even after a restart</source>
        <translation>sie behält ihre Sperren und hindert VACUUM daran, tote Zeilen zu entfernen, auch nach einem Neustart</translation>
    </message>
    <message>
        <source>Check the outcome with its transaction manager. Then run COMMIT PREPARED %1 or ROLLBACK PREPARED %1 in that database.</source>
        <translation>Klären Sie das Ergebnis mit ihrem Transaktionsmanager. Führen Sie dann in dieser Datenbank COMMIT PREPARED %1 oder ROLLBACK PREPARED %1 aus.</translation>
    </message>
    <message>
        <source>Patroni requires a watchdog, and no running member can use one</source>
        <translation>Patroni verlangt einen Watchdog, und kein laufendes Mitglied kann einen benutzen</translation>
    </message>
    <message>
        <source>Deploy again to prepare the watchdog. If this alert remains, restart %1 on the member. To run without a watchdog, set patroni.watchdog to automatic and deploy.</source>
        <translation>Deployen Sie erneut, um den Watchdog vorzubereiten. Bleibt diese Warnung, starten Sie %1 auf dem Mitglied neu. Für den Betrieb ohne Watchdog setzen Sie patroni.watchdog auf automatic und deployen.</translation>
    </message>
    <message>
        <source>%1 cannot become the leader.</source>
        <translation>%1 kann nicht Leader werden.</translation>
    </message>
    <message>
        <source>Patroni requires a watchdog and cannot use /dev/watchdog</source>
        <translation>Patroni verlangt einen Watchdog und kann /dev/watchdog nicht benutzen</translation>
    </message>
</context>
<context>
    <name>howdah::Amount</name>
    <message>
        <source>%1 s</source>
        <translation>%1 s</translation>
    </message>
    <message>
        <source>%1 min</source>
        <translation>%1 min</translation>
    </message>
    <message>
        <source>%1 h</source>
        <translation>%1 h</translation>
    </message>
    <message>
        <source>%1 days</source>
        <translation>%1 Tagen</translation>
    </message>
    <message>
        <source>.</source>
        <comment>decimal mark</comment>
        <translation>,</translation>
    </message>
</context>
<context>
    <name>howdah::Cluster</name>
    <message>
        <source>%1 did not respond</source>
        <translation>%1 hat nicht geantwortet</translation>
    </message>
    <message>
        <source>there is no leader</source>
        <translation>er hat keinen Leader</translation>
    </message>
    <message>
        <source>%1 is missing from Patroni’s member list</source>
        <translation>kein Mitglied führt %1 auf</translation>
    </message>
    <message>
        <source>%1 is not accepting new connections</source>
        <translation>%1 nimmt keine neuen Verbindungen an</translation>
    </message>
    <message>
        <source>%1 of %2 etcd members are healthy</source>
        <translation>%1 von %2 Stimmen in etcd sind gesund</translation>
    </message>
    <message>
        <source>etcd is rejecting writes (alarm %1)</source>
        <translation>etcd nimmt nichts Neues an (Alarm %1)</translation>
    </message>
    <message>
        <source>the members are on different timelines</source>
        <translation>seine Mitglieder sind auf verschiedenen Timelines</translation>
    </message>
    <message>
        <source>check the current state with howdahctl status %1, and find the cause with howdahctl logs %1 MEMBER</source>
        <translation>howdahctl status %1 zeigt, wie es weitergeht; howdahctl logs %1 MEMBER sagt, warum</translation>
    </message>
    <message>
        <source>%1 is running but not streaming; find the cause with howdahctl logs. If the log repeats &quot;invalid record length&quot;, the member has diverged from the leader, for example after a power failure right after it was initialized. Reinitialize it with howdahctl reinit %2 %1</source>
        <translation>%1 läuft und streamt nicht; howdahctl logs sagt, warum. Wiederholt sich dort „invalid record length“, ging das WAL des Mitglieds einen anderen Weg als das des Leaders, etwa nach einem Stromausfall gleich nach seiner ersten Kopie: Kopieren Sie es neu mit howdahctl reinit %2 %1</translation>
    </message>
    <message>
        <source>could not write event history file %1: %2</source>
        <translation>das Journal %1 ließ sich nicht schreiben: %2</translation>
    </message>
    <message>
        <source>the configuration must be a mapping of keys to values</source>
        <translation>die Konfiguration besteht aus Schlüsseln und Werten</translation>
    </message>
    <message>
        <source>test a write and a read through %1</source>
        <translation>über %1 schreiben und lesen</translation>
    </message>
    <message>
        <source>could not verify the cluster through load balancer %1 (ports %2 and %3)</source>
        <translation>der Cluster bedient über %1 keine Clients (Ports %2 und %3)</translation>
    </message>
    <message>
        <source>check the HAProxy statistics page, and run `pc list %1` on a member</source>
        <translation>sehen Sie sich die Statistikseite von HAProxy an, und auf einem Mitglied `pc list %1`</translation>
    </message>
    <message>
        <source>load balancer %1 does not route connections to the leader and its replicas</source>
        <translation>was über %1 antwortet, ist kein Leader mit seinen Replikas</translation>
    </message>
    <message>
        <source>Patroni is not responding: %1</source>
        <translation>Patroni antwortet nicht: %1</translation>
    </message>
    <message>
        <source>check the status of the Patroni service on that host</source>
        <translation>prüfen Sie den Zustand seines Dienstes auf diesem Host</translation>
    </message>
    <message>
        <source>the response is not valid HTTP</source>
        <translation>was dort antwortet, ist kein HTTP-Server</translation>
    </message>
    <message>
        <source>etcd did not respond on this host. Add the etcd members on the Hosts page.</source>
        <translation>etcd hat auf diesem Host nicht geantwortet: Tragen Sie die etcd-Mitglieder auf der Seite „Hosts“ ein.</translation>
    </message>
    <message>
        <source>Patroni is not responding on port %1 of %2.</source>
        <translation>Auf Port %1 von %2 antwortet kein Patroni.</translation>
    </message>
    <message>
        <source>Patroni responds but does not list the cluster members. Check that it is version 3 or later.</source>
        <translation>Es antwortet, nennt aber seine Mitglieder nicht: Ist es älter als Version 3?</translation>
    </message>
    <message>
        <source>Check that this host is a cluster member and that the port is Patroni’s REST API port.</source>
        <translation>Ist das ein Mitglied des Clusters, und ist das der Port seiner REST-API?</translation>
    </message>
    <message>
        <source>%1 is a member of a standby cluster.</source>
        <translation>%1 ist Mitglied eines Standby-Clusters.</translation>
    </message>
    <message>
        <source>Standby clusters are not supported. Connect to the primary cluster instead.</source>
        <translation>Howdah beobachtet Cluster, die Schreibzugriffe annehmen: Verbinden Sie sich mit dem Cluster, den dieser kopiert.</translation>
    </message>
    <message>
        <source>Patroni on %1 lists no members.</source>
        <translation>Patroni auf %1 nennt keine Mitglieder.</translation>
    </message>
    <message>
        <source>Patroni does not report the cluster name. Enter it on the Hosts page.</source>
        <translation>Dieses Patroni nennt den Namen seines Clusters nicht: Tragen Sie ihn auf der Seite „Hosts“ ein.</translation>
    </message>
    <message>
        <source>The cluster currently has no leader.</source>
        <translation>Der Cluster hat gerade keinen Leader.</translation>
    </message>
    <message>
        <source>Howdah connects to %1 at the addresses that the cluster uses internally. If this computer needs different addresses, change them on the Hosts page.</source>
        <translation>%1: erreicht unter den Adressen, die der Cluster benutzt; ändern Sie sie auf der Seite „Hosts“, wenn dieser Rechner andere braucht.</translation>
    </message>
    <message>
        <source>No load balancers were found in the Patroni configuration. Add them on the Hosts page.</source>
        <translation>Patroni kennt keine Load-Balancer: Tragen Sie sie auf der Seite „Hosts“ ein.</translation>
    </message>
    <message>
        <source>No backup configuration was found. If the cluster has backups, configure them on the Backups page.</source>
        <translation>Es wurden keine Backups gefunden: Gibt es welche, beschreiben Sie sie auf der Seite „Backups“.</translation>
    </message>
    <message>
        <source>Could not parse the result of the pg_stat_activity query</source>
        <translation>PostgreSQL hat nicht gesagt, was seine Sitzungen tun</translation>
    </message>
    <message>
        <source>Could not query PostgreSQL on %1</source>
        <translation>PostgreSQL auf %1 sagt nicht, was es tut</translation>
    </message>
    <message>
        <source>check the member’s state and log</source>
        <translation>sehen Sie nach dem Zustand des Mitglieds und in sein Log</translation>
    </message>
    <message>
        <source>pg_stat_statements is not loaded on this server</source>
        <translation>Dieser Server hat pg_stat_statements nicht geladen</translation>
    </message>
    <message>
        <source>add pg_stat_statements to the project’s extensions and to those of a database, then deploy and restart the members</source>
        <translation>nehmen Sie es in die Erweiterungen des Projekts und einer Datenbank auf, rollen Sie aus und starten Sie die Mitglieder neu</translation>
    </message>
    <message>
        <source>Extension pg_stat_statements is not installed in the postgres database or in the other most active databases</source>
        <translation>Die Erweiterung pg_stat_statements ist weder in der Datenbank postgres noch in den meistbenutzten anderen</translation>
    </message>
    <message>
        <source>run CREATE EXTENSION pg_stat_statements in the postgres database on the leader</source>
        <translation>führen Sie auf dem Leader in der Datenbank postgres CREATE EXTENSION pg_stat_statements aus</translation>
    </message>
    <message>
        <source>Could not parse the result of the pg_stat_statements query</source>
        <translation>PostgreSQL hat seine Abfragen nicht genannt</translation>
    </message>
    <message>
        <source>Could not read event history file %1: %2</source>
        <translation>Das Journal %1 ließ sich nicht lesen: %2</translation>
    </message>
    <message>
        <source>Only the most recent part of event history file %1 was read</source>
        <translation>Vom Journal %1 wurde nur das Ende gelesen</translation>
    </message>
    <message>
        <source>Event history file %1 contains corrupt lines</source>
        <translation>Das Journal %1 hat beschädigte Zeilen</translation>
    </message>
    <message>
        <source>This cluster was not deployed by Howdah. You can monitor and manage it, but you cannot deploy to it until you adopt it.</source>
        <translation>Howdah hat diesen Cluster nicht angelegt: Er lässt sich überwachen und verwalten, aber erst nach einer Übernahme ausrollen.</translation>
    </message>
    <message>
        <source>read pg_stat_activity</source>
        <translation>pg_stat_activity lesen</translation>
    </message>
    <message>
        <source>cancel the query of session %1</source>
        <translation>die Abfrage der Sitzung %1 abbrechen</translation>
    </message>
    <message>
        <source>terminate session %1</source>
        <translation>Sitzung %1 beenden</translation>
    </message>
    <message>
        <source>systemctl stop %1 &amp;&amp; mv %2 %2.before-copy-&lt;time&gt; &amp;&amp; systemctl start %1</source>
        <translation>systemctl stop %1 &amp;&amp; mv %2 %2.before-copy-&lt;Zeit&gt; &amp;&amp; systemctl start %1</translation>
    </message>
    <message>
        <source>read pg_stat_statements</source>
        <translation>pg_stat_statements lesen</translation>
    </message>
    <message>
        <source> and </source>
        <translation> und </translation>
    </message>
    <message>
        <source>%1 is in state &quot;%2&quot;</source>
        <translation>%1 ist: %2</translation>
    </message>
    <message>
        <source>%1 %2 on %3:%4</source>
        <translation>%1 %2 an %3:%4</translation>
    </message>
    <message>
        <source>%1 is not a load balancer of this cluster, so it is treated as a client.</source>
        <translation>%1 ist kein Load-Balancer dieses Clusters: Er bleibt ein Client.</translation>
    </message>
    <message>
        <source>Could not read the HAProxy configuration on %1: %2</source>
        <translation>Die Datei von HAProxy auf %1 ist nicht zu lesen: %2</translation>
    </message>
    <message>
        <source>The HAProxy configuration on %1 was edited manually, and these ports could not be read from it: %2. Set them on the Network page.</source>
        <translation>Die Datei von HAProxy auf %1 wurde von Hand geändert, und diese Ports waren darin nicht zu lesen: %2. Tragen Sie sie auf der Seite Netzwerk ein.</translation>
    </message>
    <message>
        <source>Could not read the list of databases. Add them on the PostgreSQL page.</source>
        <translation>Seine Datenbanken waren nicht zu lesen: Tragen Sie sie auf der Seite PostgreSQL ein.</translation>
    </message>
    <message>
        <source>%1 (held by a prepared transaction)</source>
        <translation>%1 (von einer vorbereiteten Transaktion gehalten)</translation>
    </message>
    <message>
        <source>%1 is not in the project</source>
        <translation>%1 steht nicht im Projekt</translation>
    </message>
    <message>
        <source>Patroni on %1 is not responding</source>
        <translation>Patroni auf %1 antwortet nicht</translation>
    </message>
    <message>
        <source>Patroni reports not ready</source>
        <translation>laut Patroni nicht bereit</translation>
    </message>
    <message>
        <source>Patroni returns an error</source>
        <translation>Patroni meldet einen Fehler</translation>
    </message>
    <message>
        <source>TLS handshake failed</source>
        <translation>TLS-Handshake fehlgeschlagen</translation>
    </message>
    <message>
        <source>Patroni is unreachable</source>
        <translation>Patroni ist nicht erreichbar</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>keine Antwort</translation>
    </message>
    <message>
        <source>waiting for health checks</source>
        <translation>wartet auf Zustandsprüfungen</translation>
    </message>
    <message>
        <source>On %1, attach the disk if it is missing, and run: sudo mount %2. Then run howdahctl recover PROJECT.</source>
        <translation>Schließen Sie auf %1 die Platte an, falls sie fehlt, und führen Sie aus: sudo mount %2. Führen Sie dann howdahctl recover PROJECT aus.</translation>
    </message>
    <message>
        <source>On %1, add the disk to /etc/fstab, and run: sudo mount %2. Then run howdahctl recover PROJECT.</source>
        <translation>Tragen Sie auf %1 die Platte in /etc/fstab ein, und führen Sie aus: sudo mount %2. Führen Sie dann howdahctl recover PROJECT aus.</translation>
    </message>
    <message>
        <source>Free space in %2 on %1, or enlarge the disk; Patroni then starts PostgreSQL again. Do not delete files in pg_wal.</source>
        <translation>Schaffen Sie in %2 auf %1 Platz, oder vergrößern Sie die Platte; Patroni startet PostgreSQL dann wieder. Löschen Sie keine Dateien in pg_wal.</translation>
    </message>
    <message>
        <source>To resume writes sooner, fail over to %1, which has free space: howdahctl failover PROJECT %1. Commits that %1 has not received are lost.</source>
        <translation>Um früher wieder schreiben zu können, führen Sie einen Failover auf %1 aus, wo Platz frei ist: howdahctl failover PROJECT %1. Commits, die %1 nicht erhalten hat, gehen verloren.</translation>
    </message>
</context>
<context>
    <name>howdah::Diagnosis</name>
    <message>
        <source>the disk is full</source>
        <translation>die Platte ist voll</translation>
    </message>
    <message>
        <source>a file system on the host is read-only</source>
        <translation>ein Dateisystem auf dem Host ist schreibgeschützt</translation>
    </message>
    <message>
        <source>the host ran out of memory</source>
        <translation>dem Host ging der Arbeitsspeicher aus</translation>
    </message>
    <message>
        <source>sudo is not installed</source>
        <translation>sudo ist nicht installiert</translation>
    </message>
    <message>
        <source>Install sudo on the host, or log in as root.</source>
        <translation>Installieren Sie sudo auf dem Host, oder melden Sie sich als root an.</translation>
    </message>
    <message>
        <source>another package manager holds the lock (process %2)</source>
        <translation>ein anderer Paketmanager hält die Sperre (Prozess %2)</translation>
    </message>
    <message>
        <source>another package manager holds the lock (process %1)</source>
        <translation>ein anderer Paketmanager hält die Sperre (Prozess %1)</translation>
    </message>
    <message>
        <source>another package manager holds the lock</source>
        <translation>ein anderer Paketmanager hält die Sperre</translation>
    </message>
    <message>
        <source>the host&apos;s clock is behind</source>
        <translation>die Uhr des Hosts geht nach</translation>
    </message>
    <message>
        <source>the host cannot resolve the name %1%2</source>
        <translation>der Host kann den Namen %1%2 nicht auflösen</translation>
    </message>
    <message>
        <source>Check DNS on the host: /etc/resolv.conf, getent hosts %1%2.</source>
        <translation>Prüfen Sie DNS auf dem Host: /etc/resolv.conf, getent hosts %1%2.</translation>
    </message>
    <message>
        <source>Check the mirror or the proxy in the host&apos;s apt settings.</source>
        <translation>Prüfen Sie den Mirror oder den Proxy in den apt-Einstellungen des Hosts.</translation>
    </message>
    <message>
        <source>Use a mirror that is kept up to date, or check the host&apos;s clock.</source>
        <translation>Nehmen Sie einen Mirror, der aktuell gehalten wird, oder prüfen Sie die Uhr des Hosts.</translation>
    </message>
    <message>
        <source>packages have unmet dependencies</source>
        <translation>Pakete haben unerfüllte Abhängigkeiten</translation>
    </message>
    <message>
        <source>%1 is in use</source>
        <translation>%1 ist in Gebrauch</translation>
    </message>
    <message>
        <source>Choose another disk, or unmount it first.</source>
        <translation>Wählen Sie eine andere Platte, oder hängen Sie diese zuerst aus.</translation>
    </message>
    <message>
        <source>an etcd member belongs to another cluster</source>
        <translation>ein etcd-Mitglied gehört zu einem anderen Cluster</translation>
    </message>
    <message>
        <source>the etcd member was part of this cluster and lost its data directory</source>
        <translation>das etcd-Mitglied gehörte zu diesem Cluster und hat sein Datenverzeichnis verloren</translation>
    </message>
    <message>
        <source>the clocks of the etcd hosts differ by %2</source>
        <translation>die Uhren der etcd-Hosts weichen um %2 voneinander ab</translation>
    </message>
    <message>
        <source>etcd has no leader</source>
        <translation>etcd hat keinen Leader</translation>
    </message>
    <message>
        <source>the host&apos;s clock differs too much from the object store&apos;s</source>
        <translation>die Uhr des Hosts weicht zu weit von der des Objektspeichers ab</translation>
    </message>
    <message>
        <source>Enter the access key again.</source>
        <translation>Geben Sie den Access Key neu ein.</translation>
    </message>
    <message>
        <source>the bucket does not exist</source>
        <translation>den Bucket gibt es nicht</translation>
    </message>
    <message>
        <source>Create the bucket, or correct its name, region or endpoint.</source>
        <translation>Legen Sie den Bucket an, oder berichtigen Sie Name, Region oder Endpunkt.</translation>
    </message>
    <message>
        <source>the bucket is in region %1</source>
        <translation>der Bucket liegt in der Region %1</translation>
    </message>
    <message>
        <source>the bucket is in another region</source>
        <translation>der Bucket liegt in einer anderen Region</translation>
    </message>
    <message>
        <source>Correct the region in the project.</source>
        <translation>Berichtigen Sie die Region im Projekt.</translation>
    </message>
    <message>
        <source>the certificate of %1 has expired</source>
        <translation>das Zertifikat von %1 ist abgelaufen</translation>
    </message>
    <message>
        <source>the host cannot resolve %1</source>
        <translation>der Host kann %1 nicht auflösen</translation>
    </message>
    <message>
        <source>Check the endpoint&apos;s name and DNS on the host.</source>
        <translation>Prüfen Sie den Namen des Endpunkts und DNS auf dem Host.</translation>
    </message>
    <message>
        <source>the repository has no backup of this cluster</source>
        <translation>das Repository hat kein Backup dieses Clusters</translation>
    </message>
    <message>
        <source>Check the options in pgbackrest.conf.</source>
        <translation>Prüfen Sie die Optionen in pgbackrest.conf.</translation>
    </message>
    <message>
        <source>the stanza in the repository belongs to another cluster</source>
        <translation>die Stanza im Repository gehört zu einem anderen Cluster</translation>
    </message>
    <message>
        <source>the WAL archive belongs to another cluster</source>
        <translation>das WAL-Archiv gehört zu einem anderen Cluster</translation>
    </message>
    <message>
        <source>Another cluster archives into the same stanza: use another stanza name or repository path.</source>
        <translation>Ein anderer Cluster archiviert in dieselbe Stanza: Nehmen Sie einen anderen Stanza-Namen oder Repository-Pfad.</translation>
    </message>
    <message>
        <source>the directory is not empty: %1</source>
        <translation>das Verzeichnis ist nicht leer: %1</translation>
    </message>
    <message>
        <source>pgBackRest could not read a file: %1%2</source>
        <translation>pgBackRest konnte eine Datei nicht lesen: %1%2</translation>
    </message>
    <message>
        <source>another pgBackRest command holds the lock</source>
        <translation>ein anderer pgBackRest-Befehl hält die Sperre</translation>
    </message>
    <message>
        <source>pgBackRest cannot connect to PostgreSQL: %1</source>
        <translation>pgBackRest kann sich nicht mit PostgreSQL verbinden: %1</translation>
    </message>
    <message>
        <source>Check the data directory in pgbackrest.conf.</source>
        <translation>Prüfen Sie das Datenverzeichnis in pgbackrest.conf.</translation>
    </message>
    <message>
        <source>WAL archiving is not set up: %1%2</source>
        <translation>die WAL-Archivierung ist nicht eingerichtet: %1%2</translation>
    </message>
    <message>
        <source>pgBackRest&apos;s host settings are wrong: %1</source>
        <translation>die Host-Einstellungen von pgBackRest sind falsch: %1</translation>
    </message>
    <message>
        <source>Check pg1-host and repo1-host in pgbackrest.conf.</source>
        <translation>Prüfen Sie pg1-host und repo1-host in pgbackrest.conf.</translation>
    </message>
    <message>
        <source>a path is missing: %1</source>
        <translation>ein Pfad fehlt: %1</translation>
    </message>
    <message>
        <source>the repository is not usable: %1</source>
        <translation>das Repository ist nicht benutzbar: %1</translation>
    </message>
    <message>
        <source>pgBackRest error %1: %2</source>
        <translation>pgBackRest-Fehler %1: %2</translation>
    </message>
    <message>
        <source>the data directory of %1 belongs to another cluster</source>
        <translation>das Datenverzeichnis von %1 gehört zu einem anderen Cluster</translation>
    </message>
    <message>
        <source>Patroni cannot reach etcd</source>
        <translation>Patroni erreicht etcd nicht</translation>
    </message>
    <message>
        <source>shared_buffers does not fit into the host&apos;s memory or huge pages</source>
        <translation>shared_buffers passt nicht in den Arbeitsspeicher oder die Huge Pages des Hosts</translation>
    </message>
    <message>
        <source>Lower shared_buffers, or raise vm.nr_hugepages.</source>
        <translation>Senken Sie shared_buffers, oder erhöhen Sie vm.nr_hugepages.</translation>
    </message>
    <message>
        <source>the library %1 is not installed</source>
        <translation>die Bibliothek %1 ist nicht installiert</translation>
    </message>
    <message>
        <source>%1 is not empty</source>
        <translation>%1 ist nicht leer</translation>
    </message>
    <message>
        <source>PostgreSQL: %1</source>
        <translation>PostgreSQL: %1</translation>
    </message>
    <message>
        <source>Correct the HAProxy settings in the project.</source>
        <translation>Berichtigen Sie die Einstellungen für HAProxy im Projekt.</translation>
    </message>
    <message>
        <source>HAProxy cannot listen on %2: %1</source>
        <translation>HAProxy kann nicht auf %2 lauschen: %1</translation>
    </message>
    <message>
        <source>HAProxy cannot resolve %1</source>
        <translation>HAProxy kann %1 nicht auflösen</translation>
    </message>
    <message>
        <source>HAProxy: %1</source>
        <translation>HAProxy: %1</translation>
    </message>
    <message>
        <source>%1 is masked</source>
        <translation>%1 ist maskiert</translation>
    </message>
    <message>
        <source>the service %1 is not installed</source>
        <translation>der Dienst %1 ist nicht installiert</translation>
    </message>
    <message>
        <source>%1 did not start</source>
        <translation>%1 ist nicht gestartet</translation>
    </message>
    <message>
        <source>Check addresses, routes and firewalls between the hosts.</source>
        <translation>Prüfen Sie Adressen, Routen und Firewalls zwischen den Hosts.</translation>
    </message>
    <message>
        <source>WAL segment %1 is missing from the repository, so the recovery target was not reached; the latest recoverable time is %2</source>
        <translation>Das WAL-Segment %1 fehlt im Repository, daher wurde das Recovery-Ziel nicht erreicht; der späteste wiederherstellbare Zeitpunkt ist %2</translation>
    </message>
    <message>
        <source>Put the segment back, or restore to %2 and lose the later transactions. A target after a newer backup does not need the segment.</source>
        <translation>Stellen Sie das Segment wieder bereit, oder stellen Sie auf %2 wieder her und verlieren Sie die späteren Transaktionen. Ein Ziel nach einem neueren Backup braucht das Segment nicht.</translation>
    </message>
    <message>
        <source>the archived WAL of this timeline ends before the recovery target; the latest recoverable time is %1</source>
        <translation>das archivierte WAL dieser Timeline endet vor dem Recovery-Ziel; der späteste wiederherstellbare Zeitpunkt ist %1</translation>
    </message>
    <message>
        <source>Check that archiving works (howdahctl status), or restore to %1.</source>
        <translation>Prüfen Sie, ob die Archivierung funktioniert (howdahctl status), oder stellen Sie auf %1 wieder her.</translation>
    </message>
    <message>
        <source>the restore is incomplete: recovery ends at %1</source>
        <translation>die Wiederherstellung ist unvollständig: Sie endet bei %1</translation>
    </message>
    <message>
        <source>WAL file %1 could not be read from the repository</source>
        <translation>die WAL-Datei %1 konnte nicht aus dem Repository gelesen werden</translation>
    </message>
    <message>
        <source>every suitable backup is damaged: %1</source>
        <translation>jedes geeignete Backup ist beschädigt: %1</translation>
    </message>
    <message>
        <source>Put the missing files back, for example from older versions in the bucket. If the cluster is running, take a full backup now.</source>
        <translation>Stellen Sie die fehlenden Dateien wieder bereit, etwa aus älteren Versionen im Bucket. Läuft der Cluster, erstellen Sie jetzt ein Voll-Backup.</translation>
    </message>
    <message>
        <source>the repository has no suitable backup (%1)</source>
        <translation>das Repository enthält kein geeignetes Backup (%1)</translation>
    </message>
    <message>
        <source>Check the repository path, the credentials and the passphrase. As postgres on a member, pgbackrest info lists the backups.</source>
        <translation>Prüfen Sie Repository-Pfad, Zugangsdaten und Passphrase. pgbackrest info listet als postgres auf einem Mitglied die Backups auf.</translation>
    </message>
    <message>
        <source>the user postgres cannot read the data directory %1: %2</source>
        <translation>der Benutzer postgres kann das Datenverzeichnis %1 nicht lesen: %2</translation>
    </message>
    <message>
        <source>Install the packages in the versions that the leader has, and deploy again. If only newer versions are available, remove this host from the project, run howdahctl update, and add it again.</source>
        <translation>Installieren Sie die Pakete in den Versionen des Leaders, und rollen Sie erneut aus. Gibt es nur neuere Versionen, entfernen Sie diesen Host aus dem Projekt, führen Sie howdahctl update aus, und fügen Sie ihn wieder hinzu.</translation>
    </message>
    <message>
        <source>Copy the files from the leader (dictionaries are in tsearch_data), generate the locales, and create the directories with the owner postgres. Then deploy again.</source>
        <translation>Kopieren Sie die Dateien vom Leader (Wörterbücher liegen in tsearch_data), erzeugen Sie die Locales, und legen Sie die Verzeichnisse mit dem Eigentümer postgres an. Rollen Sie dann erneut aus.</translation>
    </message>
    <message>
        <source>the required watchdog cannot be used: %1</source>
        <translation>der verlangte Watchdog ist nicht benutzbar: %1</translation>
    </message>
    <message>
        <source>Give the host a watchdog that no other program uses, or set patroni.watchdog to automatic. Then deploy again.</source>
        <translation>Geben Sie dem Host einen Watchdog, den kein anderes Programm benutzt, oder setzen Sie patroni.watchdog auf automatic. Deployen Sie dann erneut.</translation>
    </message>
    <message>
        <source>new SSH logins to this host fail after the package installation: %1</source>
        <translation>neue SSH-Anmeldungen an diesem Host schlagen seit der Paketinstallation fehl: %1</translation>
    </message>
    <message>
        <source>the creation of stanza %1 was interrupted, and this pgBackRest version cannot complete it</source>
        <translation>das Anlegen der Stanza %1 wurde unterbrochen, und diese Version von pgBackRest kann es nicht abschließen</translation>
    </message>
    <message>
        <source>The stanza contains no backup. Set another backup.path and deploy again.</source>
        <translation>Die Stanza enthält kein Backup. Setzen Sie einen anderen backup.path, und deployen Sie erneut.</translation>
    </message>
    <message>
        <source>no backup was taken, because this member is no longer the leader</source>
        <translation>es wurde kein Backup erstellt, weil dieses Mitglied nicht mehr der Leader ist</translation>
    </message>
    <message>
        <source>Start the backup again.</source>
        <translation>Starten Sie das Backup erneut.</translation>
    </message>
    <message>
        <source>Free disk space on the host (check df -h), then try again.</source>
        <translation>Schaffen Sie Platz auf dem Host (df -h zeigt, wo), und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>Check dmesg for disk errors. Repair and remount the file system, then try again.</source>
        <translation>Suchen Sie in dmesg nach Plattenfehlern; reparieren Sie das Dateisystem, hängen Sie es neu ein, und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>Add memory to the host or lower the memory settings, then try again.</source>
        <translation>Geben Sie dem Host mehr Arbeitsspeicher, oder verringern Sie die Speichereinstellungen; starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>the host is rebooting or shutting down</source>
        <translation>der Host fährt herunter: Jemand startet ihn neu oder schaltet ihn ab</translation>
    </message>
    <message>
        <source>Wait until the host is up, then try again.</source>
        <translation>Warten Sie, bis er wieder läuft, und starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>the backup repository is not responding, so no backup was started</source>
        <translation>das Backup-Repository antwortet nicht, daher wurde kein Backup gestartet</translation>
    </message>
    <message>
        <source>Check the repository server and the network between it and the leader.</source>
        <translation>Prüfen Sie den Server des Repositorys und das Netzwerk zwischen ihm und dem Leader.</translation>
    </message>
    <message>
        <source>Nothing was written to the repository. Repair the repository and deploy again, or accept the data loss: the next deployment shows the loss and requires the cluster name (--confirm).</source>
        <translation>In das Repository wurde nichts geschrieben. Reparieren Sie es und rollen Sie erneut aus, oder akzeptieren Sie den Verlust: Der nächste Rollout zeigt ihn und verlangt den Clusternamen (--confirm).</translation>
    </message>
    <message>
        <source>could not connect to database %1 in the restored data directory: %2</source>
        <translation>die Datenbank %1 lässt sich in den wiederhergestellten Daten nicht öffnen: %2</translation>
    </message>
    <message>
        <source>Do not move or remove the directory. Check its owner and permissions, and check dmesg for disk errors. If SELinux denies access, run: sudo chcon -R -t postgresql_db_t %1. Then deploy again.</source>
        <translation>Verschieben oder löschen Sie es nicht. Prüfen Sie Besitzer und Rechte sowie dmesg auf Plattenfehler. Wenn SELinux den Zugriff verweigert, führen Sie aus: sudo chcon -R -t postgresql_db_t %1. Rollen Sie dann erneut aus.</translation>
    </message>
    <message>
        <source>the data directory is incomplete, and Patroni does not reinitialize a member in maintenance mode (paused)</source>
        <translation>das Datenverzeichnis ist unvollständig, und Patroni kopiert nichts, solange der Cluster pausiert ist</translation>
    </message>
    <message>
        <source>Resume the cluster (howdahctl resume), then try again.</source>
        <translation>Setzen Sie ihn fort (howdahctl resume), und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>the data directory is incomplete, and the cluster has no leader to reinitialize it from</source>
        <translation>das Datenverzeichnis ist unvollständig, und es gibt keinen Leader, dessen Daten sich kopieren ließen</translation>
    </message>
    <message>
        <source>Recover the cluster first: howdahctl recover examines the data on every member and starts a leader.</source>
        <translation>Holen Sie zuerst einen Leader zurück: howdahctl recover liest, was jedes Mitglied noch hat.</translation>
    </message>
    <message>
        <source>the member has diverged from the cluster, and there is no leader to rewind from</source>
        <translation>die Daten gingen einen anderen Weg als die des Clusters, und es gibt keinen Leader, von dem aus sie sich zurückspulen ließen</translation>
    </message>
    <message>
        <source>Patroni lost its connection to etcd while bootstrapping the cluster</source>
        <translation>Patroni verlor die Verbindung zu etcd, während es den Cluster anlegte</translation>
    </message>
    <message>
        <source>Try again to finish the bootstrap.</source>
        <translation>Starten Sie den Vorgang erneut: Der Cluster wird dann fertiggestellt.</translation>
    </message>
    <message>
        <source>PostgreSQL is running, but no member has become the leader</source>
        <translation>PostgreSQL läuft, aber kein Mitglied übernimmt die Führung</translation>
    </message>
    <message>
        <source>Check the Patroni log (howdahctl logs). Likely causes are maintenance mode, member tags or a missing synchronous standby.</source>
        <translation>Das Log von Patroni sagt, warum (howdahctl logs): eine Pause, Tags oder ein synchrones Mitglied, das fehlt.</translation>
    </message>
    <message>
        <source>not enough disk space to reinitialize the member: an interrupted base backup still occupies %1</source>
        <translation>was eine abgebrochene Kopie hinterlassen hat (%1), lässt keinen Platz für eine neue</translation>
    </message>
    <message>
        <source>Inspect %2 on this host and remove it, then try again.</source>
        <translation>Sehen Sie sich %2 auf diesem Host an, und entfernen Sie es; starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>the data directory is incomplete, and another process is using %1</source>
        <translation>das Datenverzeichnis ist unvollständig, und ein Programm benutzt %1</translation>
    </message>
    <message>
        <source>A restore may be in progress. Patroni was stopped on this host and remains stopped. Wait for that process to finish, then try again.</source>
        <translation>Wird es gerade wiederhergestellt? Patroni wurde auf diesem Host angehalten und bleibt es: Warten Sie, bis das Programm endet, und starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>etcd contains an earlier cluster with this name, but no member has its data</source>
        <translation>etcd kennt noch einen früheren Cluster dieses Namens, dessen Daten kein Mitglied hat</translation>
    </message>
    <message>
        <source>If the data still exists, put it back (check for an unmounted disk or a moved directory). To start with an empty cluster instead, remove the old one from etcd: run pc remove with the cluster name on this host.</source>
        <translation>Holen Sie die Daten zurück, wenn das geht (ist eine Platte nicht eingehängt, oder wurde das Verzeichnis umbenannt?). Um stattdessen mit einem leeren Cluster zu beginnen, lassen Sie Patroni den alten vergessen: pc remove mit dem Namen des Clusters, auf diesem Host.</translation>
    </message>
    <message>
        <source>the repository belongs to an earlier cluster named %1</source>
        <translation>das Repository gehört zu einem früheren Cluster %1</translation>
    </message>
    <message>
        <source>To restore that cluster, set backup.start_from_backup in the project. To start with an empty cluster, set a different backup.path; the old backups are kept.</source>
        <translation>Um dessen Daten zurückzubekommen, setzen Sie backup.start_from_backup im Projekt. Um mit einem leeren Cluster zu beginnen, setzen Sie einen anderen backup.path: Die alten Backups bleiben, wo sie sind.</translation>
    </message>
    <message>
        <source>the cluster has no leader to create the replica from</source>
        <translation>der Cluster hat keinen Leader, also gibt es keine Daten zu kopieren</translation>
    </message>
    <message>
        <source>Deploy again when the cluster has a leader. If no member becomes the leader, run howdahctl recover.</source>
        <translation>Rollen Sie erneut aus, sobald ein Mitglied Leader ist. Wird es keines: howdahctl recover liest, was jedes Mitglied noch hat.</translation>
    </message>
    <message>
        <source>the project requires a watchdog, but this host has no working watchdog</source>
        <translation>das Projekt verlangt einen Watchdog, und dieser Host hat keinen, der funktioniert</translation>
    </message>
    <message>
        <source>Add a watchdog device (/dev/watchdog) to the virtual machine, or set patroni.watchdog to automatic. Containers have no watchdog. Then try again.</source>
        <translation>Eine virtuelle Maschine kann einen bekommen (/dev/watchdog); in einem Container gibt es keinen. Sonst setzen Sie patroni.watchdog auf automatic, und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>the data directory is incomplete, probably after an interrupted initdb or base backup</source>
        <translation>das Datenverzeichnis ist unvollständig, wie nach einem abgebrochenen initdb oder einer abgebrochenen Kopie</translation>
    </message>
    <message>
        <source>Try again: Howdah moves the incomplete directory aside and recreates it. If the error persists, the cluster has had a leader before: inspect the directory before you move it aside manually. A replica can be reinitialized (howdahctl reinit).</source>
        <translation>Starten Sie den Vorgang erneut: Was ein Abbruch hinterlassen hat, wird dann beiseitegelegt und neu angelegt. Kommt die Meldung wieder, hatte der Cluster schon einmal einen Leader: Sehen Sie sich das Verzeichnis an, bevor Sie es selbst beiseitelegen; eine Replika lässt sich neu kopieren (howdahctl reinit).</translation>
    </message>
    <message>
        <source>the data directory is on a timeline that has diverged from the cluster&apos;s</source>
        <translation>die Daten sind auf einer Timeline, die der Cluster verlassen hat</translation>
    </message>
    <message>
        <source>If the member is a replica, reinitialize it (howdahctl reinit). To return the cluster to that timeline, run howdahctl restore with --timeline.</source>
        <translation>Eine Replika: Kopieren Sie sie neu (howdahctl reinit). Um dorthin zurückzukehren: howdahctl restore mit --timeline.</translation>
    </message>
    <message>
        <source>the cluster has tablespaces, which cannot be restored to a separate directory</source>
        <translation>der Cluster hat Tablespaces, und die lassen sich nicht neben ihm wiederherstellen</translation>
    </message>
    <message>
        <source>Restore manually: stop Patroni on all members, then run pgbackrest restore with --tablespace-map.</source>
        <translation>Stellen Sie ihn von Hand wieder her: pgbackrest restore mit --tablespace-map, während Patroni auf allen Mitgliedern angehalten ist.</translation>
    </message>
    <message>
        <source>sudo requires a password</source>
        <translation>sudo verlangt ein Passwort</translation>
    </message>
    <message>
        <source>Enter the sudo password in Howdah, or add a NOPASSWD rule for the account in /etc/sudoers.d.</source>
        <translation>Geben Sie das sudo-Passwort in Howdah an, oder erlauben Sie dem Konto NOPASSWD in /etc/sudoers.d.</translation>
    </message>
    <message>
        <source>user %1 is not allowed to use sudo</source>
        <translation>das Konto %1 darf sudo nicht benutzen</translation>
    </message>
    <message>
        <source>Add %1 to the sudo group (or to /etc/sudoers.d), then try again.</source>
        <translation>Nehmen Sie %1 in die Gruppe sudo (oder in /etc/sudoers.d) auf, und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>sudo does not allow user %1 to run this command</source>
        <translation>sudo erlaubt %1 diesen Befehl nicht</translation>
    </message>
    <message>
        <source>Howdah must be able to run any command as root and as postgres. Extend the rule in /etc/sudoers.d.</source>
        <translation>Howdah braucht alle Befehle als root und postgres; erweitern Sie die Regel in /etc/sudoers.d.</translation>
    </message>
    <message>
        <source>the server cannot be adopted: %1</source>
        <translation>der Server lässt sich nicht übernehmen: %1</translation>
    </message>
    <message>
        <source>The server is still running unchanged. To fix this: %2.</source>
        <translation>Er läuft wie zuvor. Der Ausweg: %2.</translation>
    </message>
    <message>
        <source>the host is missing dependencies that the leader uses: %1</source>
        <translation>dem Host fehlt, was der Leader verwendet: %1</translation>
    </message>
    <message>
        <source>From an open session or the host&apos;s console, install an openssh-server that matches the installed OpenSSL. Check it with sshd -t, then try again.</source>
        <translation>Installieren Sie aus einer offenen Sitzung oder über die Konsole des Hosts einen openssh-server, der zum installierten OpenSSL passt. Prüfen Sie ihn mit sshd -t, und starten Sie dann erneut.</translation>
    </message>
    <message>
        <source>the update cannot continue: %1</source>
        <translation>das Update kommt nicht weiter: %1</translation>
    </message>
    <message>
        <source>No further host was changed. Check howdahctl status, fix the problem, then run the update again.</source>
        <translation>Kein weiterer Host wurde berührt. howdahctl status sagt mehr; ist das behoben, aktualisieren Sie erneut.</translation>
    </message>
    <message>
        <source>Wait for that process to finish (often unattended-upgrades or apt-daily), then try again.</source>
        <translation>Warten Sie, bis er fertig ist (oft unattended-upgrades oder apt-daily), und starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>an earlier dpkg run was interrupted</source>
        <translation>ein früherer Lauf von dpkg wurde unterbrochen</translation>
    </message>
    <message>
        <source>Run dpkg --configure -a on the host, then try again.</source>
        <translation>Auf dem Host: dpkg --configure -a. Starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>Set the host&apos;s clock (timedatectl, chrony), then try again.</source>
        <translation>Stellen Sie die Uhr des Hosts (timedatectl, chrony), und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>the package repository %1 refused the connection</source>
        <translation>die Paketquelle %1 lehnt Verbindungen ab</translation>
    </message>
    <message>
        <source>the package repository is unreachable</source>
        <translation>die Paketquelle ist nicht erreichbar</translation>
    </message>
    <message>
        <source>Check the route, firewall and proxy between the host and its package repository.</source>
        <translation>Prüfen Sie Route, Firewall und Proxy des Hosts zu seiner Paketquelle.</translation>
    </message>
    <message>
        <source>a requested file is no longer in the package repository</source>
        <translation>die Paketquelle hat eine verlangte Datei nicht mehr</translation>
    </message>
    <message>
        <source>Refresh the package lists (apt-get update). If the error persists, correct the mirror or the release in sources.list.</source>
        <translation>Aktualisieren Sie die Paketlisten (apt-get update); bleibt es dabei, stimmt der Mirror oder das Release in sources.list nicht.</translation>
    </message>
    <message>
        <source>the package repository or its proxy returned %2</source>
        <translation>die Paketquelle oder der Proxy davor antwortet mit %2</translation>
    </message>
    <message>
        <source>a package list or file from the mirror is corrupt</source>
        <translation>eine Paketliste oder Paketdatei kam beschädigt vom Mirror</translation>
    </message>
    <message>
        <source>A caching proxy is a common cause. Clear its cache or use another mirror, then try again.</source>
        <translation>Oft liegt es an einem Proxy mit Cache: Leeren Sie ihn, oder nehmen Sie einen anderen Mirror; starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>the signing key of a package repository is missing or expired</source>
        <translation>der Schlüssel einer Paketquelle fehlt oder ist abgelaufen</translation>
    </message>
    <message>
        <source>Install the repository&apos;s current signing key on the host.</source>
        <translation>Installieren Sie den aktuellen Signaturschlüssel der Quelle auf dem Host.</translation>
    </message>
    <message>
        <source>two apt source entries on the host specify different signing keys for %1 %2</source>
        <translation>zwei Einträge in den Paketquellen des Hosts nennen verschiedene Schlüssel für %1 %2</translation>
    </message>
    <message>
        <source>Remove one entry from /etc/apt/sources.list.d, or give both the same Signed-By. Until then, apt cannot install packages.</source>
        <translation>Entfernen Sie einen davon aus /etc/apt/sources.list.d, oder geben Sie beiden dasselbe Signed-By: Bis dahin installiert apt nichts.</translation>
    </message>
    <message>
        <source>the package repository&apos;s Release file has expired</source>
        <translation>die Paketquelle ist veraltet</translation>
    </message>
    <message>
        <source>package %1 was not found in the host&apos;s repositories</source>
        <translation>keine Paketquelle des Hosts hat %1</translation>
    </message>
    <message>
        <source>Check the host&apos;s package repositories and the versions in the project, then try again.</source>
        <translation>Prüfen Sie die Paketquellen des Hosts und die Versionen im Projekt, und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>version %1 of %2 was not found in the host&apos;s repositories</source>
        <translation>Version %1 von %2 ist in keiner Paketquelle</translation>
    </message>
    <message>
        <source>Choose an available version (see apt-cache policy %2).</source>
        <translation>Wählen Sie eine Version, die die Quellen haben: apt-cache policy %2.</translation>
    </message>
    <message>
        <source>package %1 has no installation candidate in the host&apos;s repositories</source>
        <translation>%1 ist in keiner Paketquelle des Hosts</translation>
    </message>
    <message>
        <source>a dnf module on the host hides package %1</source>
        <translation>ein Modul des Hosts verbirgt %1</translation>
    </message>
    <message>
        <source>Run dnf module disable postgresql on the host, then try again.</source>
        <translation>Auf dem Host: dnf module disable postgresql. Dann noch einmal ausführen.</translation>
    </message>
    <message>
        <source>%2 requires %1, which none of the host&apos;s repositories provides</source>
        <translation>%2 braucht %1, und keine Paketquelle des Hosts hat es</translation>
    </message>
    <message>
        <source>EPEL or CRB is often missing (dnf repolist --all). Enable it, then try again.</source>
        <translation>Oft fehlt EPEL oder CRB (dnf repolist --all): einschalten, dann noch einmal ausführen.</translation>
    </message>
    <message>
        <source>a package repository is signed with a key that the host does not have</source>
        <translation>was eine Paketquelle anbietet, ist mit einem anderen Schlüssel signiert, als der Host hat</translation>
    </message>
    <message>
        <source>Import the repository&apos;s current key (gpgkey= in /etc/yum.repos.d). If the key is already current, the repository is broken: try again in an hour.</source>
        <translation>Den aktuellen Schlüssel der Paketquelle holen (gpgkey= in /etc/yum.repos.d). Ist es der richtige, dann ist die Paketquelle defekt: in einer Stunde noch einmal versuchen.</translation>
    </message>
    <message>
        <source>the host has no subscription, so it cannot install packages</source>
        <translation>der Host hat keine Subskription und deshalb keine Pakete</translation>
    </message>
    <message>
        <source>Run subscription-manager register on the host, then try again.</source>
        <translation>Auf dem Host: subscription-manager register. Dann noch einmal ausführen.</translation>
    </message>
    <message>
        <source>a package repository returned 404 Not Found for %1</source>
        <translation>eine Paketquelle hat nichts unter %1</translation>
    </message>
    <message>
        <source>The repository has moved or has no packages for this release. Correct its URL in /etc/yum.repos.d.</source>
        <translation>Sie ist umgezogen oder hat keine Pakete für dieses Release: ihre Adresse in /etc/yum.repos.d berichtigen.</translation>
    </message>
    <message>
        <source>could not download the metadata of package repository %1</source>
        <translation>die Listen der Paketquelle %1 lassen sich nicht holen</translation>
    </message>
    <message>
        <source>Check the host&apos;s route and proxy (proxy= in /etc/dnf/dnf.conf), or disable that repository.</source>
        <translation>Route und Proxy des Hosts prüfen (proxy= in /etc/dnf/dnf.conf), oder diese Paketquelle abschalten.</translation>
    </message>
    <message>
        <source>%1 depends on %2, which cannot be installed</source>
        <translation>%1 braucht %2, und das lässt sich nicht installieren</translation>
    </message>
    <message>
        <source>Check for held or third-party packages: apt-mark showhold, apt-cache policy.</source>
        <translation>Suchen Sie nach zurückgehaltenen oder fremden Paketen: apt-mark showhold, apt-cache policy.</translation>
    </message>
    <message>
        <source>dpkg could not configure package %1</source>
        <translation>das Paket %1 ließ sich nicht einrichten</translation>
    </message>
    <message>
        <source>See the preceding output for the cause, then run dpkg --configure -a on the host.</source>
        <translation>Die Zeilen darüber nennen die Ursache; auf dem Host: dpkg --configure -a.</translation>
    </message>
    <message>
        <source>%1 already contains a file system</source>
        <translation>%1 enthält schon ein Dateisystem</translation>
    </message>
    <message>
        <source>Howdah does not overwrite existing data. If the data is no longer needed, wipe the device manually (wipefs).</source>
        <translation>Howdah formatiert nie über Daten hinweg. Löschen Sie es selbst (wipefs), wenn es weg darf.</translation>
    </message>
    <message>
        <source>Check lsblk on the host: LVM, RAID or a mount may be using the device.</source>
        <translation>Sehen Sie sich lsblk auf dem Host an: Vielleicht belegt LVM, RAID oder ein Mount die Platte.</translation>
    </message>
    <message>
        <source>could not mount %1: wrong file system type, bad option or bad superblock</source>
        <translation>%1 enthält kein Dateisystem, das sich so einhängen lässt</translation>
    </message>
    <message>
        <source>Compare the output of blkid with the project&apos;s disk settings, and check dmesg.</source>
        <translation>Vergleichen Sie blkid mit den Platteneinstellungen des Projekts, und sehen Sie in dmesg nach.</translation>
    </message>
    <message>
        <source>disk %1 was not found</source>
        <translation>die Platte %1 ist nicht da</translation>
    </message>
    <message>
        <source>Compare the output of lsblk -f with the project&apos;s disk settings.</source>
        <translation>Vergleichen Sie lsblk -f mit den Platteneinstellungen des Projekts.</translation>
    </message>
    <message>
        <source>the configured etcd member list differs from that of the running etcd cluster</source>
        <translation>die Mitgliederliste von etcd weicht von dem Cluster ab, der antwortet</translation>
    </message>
    <message>
        <source>Members of an earlier etcd cluster are responding. Compare etcdctl member list with the project, and remove stale members.</source>
        <translation>Es antworten Mitglieder eines früheren Clusters: Vergleichen Sie etcdctl member list mit dem Projekt, und entfernen Sie veraltete Mitglieder.</translation>
    </message>
    <message>
        <source>Try again: if the other etcd members are healthy, this member is removed and added again.</source>
        <translation>Starten Sie den Vorgang erneut: Solange etcd mit den übrigen Stimmen arbeitet, wird es neu aufgenommen.</translation>
    </message>
    <message>
        <source>etcd member name %1 is not in its initial cluster list</source>
        <translation>der eigene Name von etcd, %1, steht nicht in seinem initial-cluster</translation>
    </message>
    <message>
        <source>Compare the member name with the initial cluster list in the etcd configuration.</source>
        <translation>Vergleichen Sie den Namen in den Einstellungen von etcd mit initial-cluster.</translation>
    </message>
    <message>
        <source>Enable time synchronization (chrony) on all hosts, then try again.</source>
        <translation>Betreiben Sie auf allen Hosts einen Zeitdienst (chrony), und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>etcd cannot access its data directory</source>
        <translation>etcd kann sein Datenverzeichnis nicht benutzen</translation>
    </message>
    <message>
        <source>Check the owner and mode of the data directory (etcd, 0700), and that its disk is mounted.</source>
        <translation>Prüfen Sie Besitzer und Rechte (etcd, 0700) des Datenverzeichnisses, und ob seine Platte eingehängt ist.</translation>
    </message>
    <message>
        <source>etcd has no permission to read %1</source>
        <translation>etcd darf %1 nicht lesen</translation>
    </message>
    <message>
        <source>The etcd account needs access to every parent directory. Check with namei -l %1.</source>
        <translation>Das Konto etcd muss durch jedes Verzeichnis darüber kommen: namei -l %1.</translation>
    </message>
    <message>
        <source>port %1 is in use by another process</source>
        <translation>Port %1 ist von einem anderen Prozess belegt</translation>
    </message>
    <message>
        <source>Find the process with ss -ltnp sport = :%1 and stop it, or choose another port.</source>
        <translation>Suchen Sie ihn mit ss -ltnp sport = :%1, und beenden Sie ihn, oder wählen Sie einen anderen Port.</translation>
    </message>
    <message>
        <source>A majority of the etcd members must be running and able to reach each other on the peer port.</source>
        <translation>Mehr als die Hälfte der etcd-Mitglieder muss laufen und einander auf dem Peer-Port erreichen.</translation>
    </message>
    <message>
        <source>Enable time synchronization (chrony) on the host, then try again.</source>
        <translation>Betreiben Sie auf dem Host einen Zeitdienst (chrony), und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>the object store rejected the secret key</source>
        <translation>der Objektspeicher lehnt den Secret Key ab</translation>
    </message>
    <message>
        <source>Enter the secret key again, and check the region and endpoint.</source>
        <translation>Geben Sie den Secret Key neu ein; prüfen Sie auch Region und Endpunkt.</translation>
    </message>
    <message>
        <source>the object store does not recognize the access key</source>
        <translation>der Objektspeicher kennt den Access Key nicht</translation>
    </message>
    <message>
        <source>Set backup.s3.region to %1 in the project.</source>
        <translation>Setzen Sie backup.s3.region im Projekt auf %1.</translation>
    </message>
    <message>
        <source>the object store denied access</source>
        <translation>der Objektspeicher verweigert den Zugriff</translation>
    </message>
    <message>
        <source>The access key needs list, read, write and delete permissions on the bucket and prefix.</source>
        <translation>Der Schlüssel muss im Bucket und unter dem Präfix auflisten, lesen, schreiben und löschen dürfen.</translation>
    </message>
    <message>
        <source>Run howdahctl check to find the cause: the access key, the secret key, the host&apos;s clock or the bucket policy.</source>
        <translation>howdahctl check sagt, woran es liegt: am Access Key, am Secret Key, an der Uhr des Hosts oder an der Richtlinie des Buckets.</translation>
    </message>
    <message>
        <source>Renew the certificate, or check the host&apos;s clock.</source>
        <translation>Erneuern Sie es; oder geht die Uhr des Hosts falsch?</translation>
    </message>
    <message>
        <source>the server at %1 presented a certificate that is not valid for that address</source>
        <translation>was unter %1 antwortet, zeigt ein Zertifikat für andere Adressen</translation>
    </message>
    <message>
        <source>the server&apos;s TLS certificate is not trusted</source>
        <translation>dem TLS-Zertifikat der Gegenseite wird nicht vertraut</translation>
    </message>
    <message>
        <source>Set the object store&apos;s CA file in the project, or install it on the host.</source>
        <translation>Geben Sie die CA-Datei des Objektspeichers im Projekt an, oder installieren Sie sie auf dem Host.</translation>
    </message>
    <message>
        <source>the backups are encrypted with a different passphrase, or are not encrypted</source>
        <translation>die Backups wurden mit einer anderen Passphrase verschlüsselt oder gar nicht</translation>
    </message>
    <message>
        <source>Provide the original passphrase as the secret backup/cipher-pass (--secrets, or Secrets in the desktop app), or correct backup.encrypt.</source>
        <translation>Geben Sie das Geheimnis backup/cipher-pass an, mit dem sie erstellt wurden (--secrets, oder „Geheimnisse“ im Fenster); oder berichtigen Sie backup.encrypt.</translation>
    </message>
    <message>
        <source>Check the bucket and backup.path in the project. If there never was a backup, disable backup.start_from_backup.</source>
        <translation>Prüfen Sie den Bucket und backup.path des Projekts. Gab es nie eines, schalten Sie backup.start_from_backup aus.</translation>
    </message>
    <message>
        <source>invalid pgBackRest configuration: %1%2</source>
        <translation>die Einstellungen von pgBackRest werden nicht angenommen: %1%2</translation>
    </message>
    <message>
        <source>Do not delete the stanza without checking: another cluster may need it. Use another stanza name or repository path, or run stanza-upgrade after a major upgrade.</source>
        <translation>Löschen Sie sie nie ungesehen: Vielleicht braucht sie ein anderer Cluster. Nehmen Sie einen anderen Stanza-Namen oder Repository-Pfad, oder führen Sie nach einem Major-Upgrade stanza-upgrade aus.</translation>
    </message>
    <message>
        <source>a WAL file already exists in the archive with different contents</source>
        <translation>eine WAL-Datei ist schon im Archiv, mit anderem Inhalt</translation>
    </message>
    <message>
        <source>Two clusters may be archiving to the same stanza. Check archive_command on both.</source>
        <translation>Vielleicht archivieren zwei Cluster in eine Stanza: Prüfen Sie archive_command bei beiden.</translation>
    </message>
    <message>
        <source>pgBackRest cannot restore while PostgreSQL is running in the target directory</source>
        <translation>PostgreSQL läuft dort, wo pgBackRest wiederherstellen will</translation>
    </message>
    <message>
        <source>Stop PostgreSQL through Patroni, then try again.</source>
        <translation>Halten Sie es an (über Patroni), und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>%1 is missing from the stanza in the repository</source>
        <translation>der Stanza im Repository fehlt ihre %1</translation>
    </message>
    <message>
        <source>Restore that file from a copy of the repository. Or set a different backup.path and deploy again to start a new repository; the old backups are kept.</source>
        <translation>Die Datei aus einer Kopie des Repositorys zurücklegen. Oder einen anderen backup.path nennen und erneut ausrollen: Die Backups beginnen neu, die alten bleiben.</translation>
    </message>
    <message>
        <source>Check that stanza-create has been run and that the user postgres can read the path.</source>
        <translation>Wurde stanza-create ausgeführt, und darf postgres den Pfad lesen?</translation>
    </message>
    <message>
        <source>the repository is unreachable: %1</source>
        <translation>das Repository ist nicht erreichbar: %1</translation>
    </message>
    <message>
        <source>Check the endpoint, port, firewall and proxy from this host.</source>
        <translation>Prüfen Sie Endpunkt, Port, Firewall und Proxy von diesem Host aus.</translation>
    </message>
    <message>
        <source>Wait for that command to finish (see pgbackrest info), then try again.</source>
        <translation>Warten Sie, bis er endet (pgbackrest info zeigt ihn), und starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>Check that PostgreSQL is running, and check its socket path and port.</source>
        <translation>Prüfen Sie, ob PostgreSQL läuft und ob Socket-Pfad und Port stimmen.</translation>
    </message>
    <message>
        <source>the PostgreSQL cluster does not match the stanza: %1</source>
        <translation>PostgreSQL und die Stanza gehören nicht zusammen: %1</translation>
    </message>
    <message>
        <source>pgBackRest is disabled by a stop file</source>
        <translation>eine Stop-Datei verbietet pgBackRest zu laufen</translation>
    </message>
    <message>
        <source>Run pgbackrest start as postgres on the host.</source>
        <translation>Auf dem Host, als postgres: pgbackrest start.</translation>
    </message>
    <message>
        <source>archive_mode and archive_command must be in effect; changing archive_mode requires a restart.</source>
        <translation>archive_mode und archive_command müssen wirksam sein; archive_mode braucht einen Neustart.</translation>
    </message>
    <message>
        <source>Create the path with the correct owner, then try again.</source>
        <translation>Legen Sie ihn mit dem richtigen Besitzer an, und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>the requested backup does not exist</source>
        <translation>das verlangte Backup gibt es nicht</translation>
    </message>
    <message>
        <source>Run pgbackrest info to list the available backups.</source>
        <translation>Sehen Sie in pgbackrest info nach, welche es gibt.</translation>
    </message>
    <message>
        <source>timed out waiting for a WAL segment to be archived</source>
        <translation>WAL kam nicht rechtzeitig im Archiv an</translation>
    </message>
    <message>
        <source>Check the PostgreSQL log for archive_command errors, and the network connection to the repository.</source>
        <translation>Suchen Sie im Log von PostgreSQL nach dem Fehler von archive_command, und prüfen Sie das Netz zum Repository.</translation>
    </message>
    <message>
        <source>Check the repository settings and that the repository is reachable.</source>
        <translation>Prüfen Sie Einstellungen und Erreichbarkeit des Repositorys.</translation>
    </message>
    <message>
        <source>pgBackRest was denied access: %1</source>
        <translation>pgBackRest wurde der Zugriff verweigert: %1</translation>
    </message>
    <message>
        <source>Check the owner and mode of the paths, or the permissions of the access key.</source>
        <translation>Prüfen Sie Besitzer und Rechte der Pfade, oder was der Schlüssel darf.</translation>
    </message>
    <message>
        <source>pgBackRest detected a clock error: %1</source>
        <translation>für pgBackRest geht die Uhr falsch: %1</translation>
    </message>
    <message>
        <source>Enable time synchronization (chrony) on all hosts.</source>
        <translation>Betreiben Sie auf allen Hosts einen Zeitdienst (chrony).</translation>
    </message>
    <message>
        <source>checksum mismatch: %1</source>
        <translation>eine Prüfsumme stimmt nicht: %1</translation>
    </message>
    <message>
        <source>The disk or the transfer may be faulty. Check the other backups with pgbackrest verify.</source>
        <translation>Verdächtig sind Platte und Übertragung; prüfen Sie andere Backups mit pgbackrest verify.</translation>
    </message>
    <message>
        <source>Either the data directory is stale, or etcd contains another cluster with the same name. Check both before you move any data.</source>
        <translation>Alte Daten, oder ein anderer Cluster mit demselben Namen in etcd. Sehen Sie sich beides an, bevor Sie etwas verschieben.</translation>
    </message>
    <message>
        <source>Patroni has no etcd configuration, or its Python module for etcd is missing</source>
        <translation>Patroni hat keine etcd-Einstellungen, oder ihm fehlt das Python-Modul dafür</translation>
    </message>
    <message>
        <source>Install python3-etcd, then check the etcd3 section of the Patroni configuration file.</source>
        <translation>Installieren Sie python3-etcd; prüfen Sie dann den Abschnitt etcd3 in der Datei von Patroni.</translation>
    </message>
    <message>
        <source>password authentication failed for role %1</source>
        <translation>das Passwort von %1 ist nicht das, das in der Datenbank steht</translation>
    </message>
    <message>
        <source>The password stored in Howdah differs from the one in the cluster. Change one of them, then try again.</source>
        <translation>Das in Howdah gespeicherte Passwort weicht von dem des Clusters ab: Ändern Sie eines von beiden, und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>pg_hba.conf has no entry for user %2 from host %1</source>
        <translation>pg_hba.conf hat keine Zeile für %2 von %1</translation>
    </message>
    <message>
        <source>For a client, add its network to postgres.client_networks or a rule to postgres.hba in the project. For a cluster host, set its cluster_address to the address that it connects from.</source>
        <translation>Bei einem Client: Tragen Sie sein Netz im Projekt in postgres.client_networks ein, oder eine eigene Zeile in postgres.hba. Bei einem Host des Clusters: Geben Sie ihm als cluster_address die Adresse, von der er kommt.</translation>
    </message>
    <message>
        <source>Check that etcd is running and that its client port is reachable from this host.</source>
        <translation>Prüfen Sie, ob etcd läuft und ob sein Client-Port von diesem Host aus offen ist.</translation>
    </message>
    <message>
        <source>another member has become the leader</source>
        <translation>inzwischen ist ein anderes Mitglied Leader</translation>
    </message>
    <message>
        <source>Try again: the remaining steps will run on the new leader.</source>
        <translation>Starten Sie den Vorgang erneut: Was noch zu tun ist, wird für das Mitglied geplant, das jetzt Leader ist.</translation>
    </message>
    <message>
        <source>another server is using the PostgreSQL port (%1%2)</source>
        <translation>ein anderer Server belegt den Port von PostgreSQL (%1%2)</translation>
    </message>
    <message>
        <source>Deploy again: the plan identifies that server. If it is a Debian-packaged cluster, the deployment can stop and disable it; its data is kept.</source>
        <translation>Rollen Sie erneut aus: Der Plan nennt diesen Server. Einen von Debian selbst hält er an und lässt ihn nicht mehr mit dem Host starten; die Daten bleiben.</translation>
    </message>
    <message>
        <source>Install its package, or remove the library from shared_preload_libraries.</source>
        <translation>Installieren Sie ihr Paket, oder nehmen Sie sie aus shared_preload_libraries.</translation>
    </message>
    <message>
        <source>PostgreSQL has not loaded the library of %1%2 yet</source>
        <translation>PostgreSQL lädt erst mit einem Neustart die Bibliothek von %1%2</translation>
    </message>
    <message>
        <source>Run a rolling restart (howdahctl restart --role any PROJECT), then try again.</source>
        <translation>Starten Sie die Mitglieder nacheinander neu (howdahctl restart --role any PROJECT), und starten Sie dann den Lauf erneut.</translation>
    </message>
    <message>
        <source>PostgreSQL does not recognize the parameter %1</source>
        <translation>PostgreSQL kennt die Einstellung %1 nicht</translation>
    </message>
    <message>
        <source>Correct the parameter in the project. It may belong to another PostgreSQL version or to an extension that is not loaded.</source>
        <translation>Berichtigen Sie sie im Projekt; vielleicht gehört sie zu einer anderen Version oder zu einer Erweiterung, die nicht geladen ist.</translation>
    </message>
    <message>
        <source>locale %1 is not installed on the host</source>
        <translation>der Host hat die Locale %1 nicht</translation>
    </message>
    <message>
        <source>Deploy again to install the project&apos;s locale on every host. If the data requires a different locale, add it with dpkg-reconfigure locales.</source>
        <translation>Rollen Sie erneut aus: Jeder Host bekommt die Locale des Projekts. Verlangen die Daten eine andere: dpkg-reconfigure locales.</translation>
    </message>
    <message>
        <source>invalid value for parameter %1: %2</source>
        <translation>PostgreSQL nimmt %1 %2 nicht an</translation>
    </message>
    <message>
        <source>Correct the value in the project.</source>
        <translation>Berichtigen Sie das im Projekt.</translation>
    </message>
    <message>
        <source>data directory %1 has the wrong owner or permissions</source>
        <translation>Besitzer oder Rechte von %1 sind falsch</translation>
    </message>
    <message>
        <source>The directory must be owned by postgres and have mode 0700 or 0750.</source>
        <translation>Es muss postgres gehören und die Rechte 0700 oder 0750 haben.</translation>
    </message>
    <message>
        <source>the data directory was initialized by a different PostgreSQL version</source>
        <translation>das Datenverzeichnis gehört zu einer anderen PostgreSQL-Version</translation>
    </message>
    <message>
        <source>Check the version in the project. A deployment does not perform major upgrades.</source>
        <translation>Prüfen Sie die Version im Projekt; ein Wechsel der Hauptversion ist eine Aufgabe für sich.</translation>
    </message>
    <message>
        <source>the PostgreSQL installation on the host is incomplete: %1 is missing</source>
        <translation>PostgreSQL ist auf dem Host unvollständig: %1 fehlt</translation>
    </message>
    <message>
        <source>Reinstall the PostgreSQL packages. If this is a vendor build, check that it was not moved from its original installation path.</source>
        <translation>Seine Pakete neu installieren. Der Build eines Herstellers liegt vielleicht nicht da, wofür er gebaut ist.</translation>
    </message>
    <message>
        <source>The directory may contain data. Inspect it before you move it aside.</source>
        <translation>Dort könnten Daten liegen: Sehen Sie nach, bevor Sie es wegräumen.</translation>
    </message>
    <message>
        <source>Deploy again to install the project&apos;s locale on every host. Check that the system supports the locale (Debian: /usr/share/i18n/SUPPORTED).</source>
        <translation>Noch einmal ausrollen: Jeder Host bekommt die Locale des Projekts. Kennt das System sie? Auf Debian führt /usr/share/i18n/SUPPORTED sie auf.</translation>
    </message>
    <message>
        <source>PostgreSQL was shut down during the operation</source>
        <translation>PostgreSQL wurde inzwischen heruntergefahren</translation>
    </message>
    <message>
        <source>If the host is rebooting, wait until it is up. Then try again.</source>
        <translation>Startet der Host gerade neu, warten Sie, bis er wieder da ist. Starten Sie dann den Lauf erneut.</translation>
    </message>
    <message>
        <source>the replica is waiting for the leader to bootstrap</source>
        <translation>es gibt noch keinen Leader, darum wartet die Replika</translation>
    </message>
    <message>
        <source>Check the Patroni log on the first host: its bootstrap has failed or is still running.</source>
        <translation>Sehen Sie in das Log von Patroni auf dem ersten Host: Sein Bootstrap ist gescheitert oder läuft noch.</translation>
    </message>
    <message>
        <source>HAProxy on the host is older than 2.3 and does not support %1</source>
        <translation>HAProxy auf dem Host ist älter als 2.3 und kennt %1 nicht</translation>
    </message>
    <message>
        <source>Install a newer HAProxy. For Enterprise Linux 8, the PGDG extras repository provides one (dnf upgrade haproxy).</source>
        <translation>Ein neueres nehmen: Die Extras von PGDG haben es für Enterprise Linux 8 (dnf upgrade haproxy).</translation>
    </message>
    <message>
        <source>HAProxy has no permission to listen on %1</source>
        <translation>HAProxy darf auf %1 nicht lauschen</translation>
    </message>
    <message>
        <source>If SELinux is enabled, deploy again: the deployment allows HAProxy to use its ports (haproxy_connect_any).</source>
        <translation>Ist SELinux eingeschaltet, noch einmal ausrollen: Der Plan lässt HAProxy seine Ports benutzen (haproxy_connect_any).</translation>
    </message>
    <message>
        <source>invalid HAProxy configuration at %1: %2</source>
        <translation>HAProxy nimmt Zeile %1 nicht an: %2</translation>
    </message>
    <message>
        <source>Find the process that uses the port with ss -ltnp. For a virtual IP address, set net.ipv4.ip_nonlocal_bind.</source>
        <translation>Wer den Port belegt, zeigt ss -ltnp; oder für eine virtuelle Adresse fehlt net.ipv4.ip_nonlocal_bind.</translation>
    </message>
    <message>
        <source>Use an IP address, or fix DNS on the host.</source>
        <translation>Nehmen Sie eine Adresse, oder bringen Sie DNS auf dem Host in Ordnung.</translation>
    </message>
    <message>
        <source>Find out why the unit was masked. If it may run again, run systemctl unmask %1 on the host.</source>
        <translation>Auf dem Host: systemctl unmask %1. Das hat jemand mit Absicht getan: Fragen Sie vorher nach.</translation>
    </message>
    <message>
        <source>Check that the service&apos;s package is installed on this host.</source>
        <translation>Wurde sein Paket auf diesem Host installiert?</translation>
    </message>
    <message>
        <source>%1 failed repeatedly, and systemd stopped restarting it</source>
        <translation>%1 ist immer wieder gescheitert und wurde aufgegeben</translation>
    </message>
    <message>
        <source>Check the service log for the cause: journalctl -u %1.</source>
        <translation>Die Ursache steht im eigenen Log: journalctl -u %1.</translation>
    </message>
    <message>
        <source>an address or port is in use by another process</source>
        <translation>eine Adresse oder ein Port ist von einem anderen Prozess belegt</translation>
    </message>
    <message>
        <source>Find the process with ss -ltnp.</source>
        <translation>Suchen Sie ihn mit ss -ltnp.</translation>
    </message>
    <message>
        <source>a service refused the connection</source>
        <translation>ein Dienst lehnt Verbindungen ab</translation>
    </message>
    <message>
        <source>The service is not running, or it listens on another address or port.</source>
        <translation>Er läuft nicht oder lauscht auf einer anderen Adresse oder einem anderen Port.</translation>
    </message>
    <message>
        <source>another host is unreachable</source>
        <translation>ein anderer Host ist nicht erreichbar</translation>
    </message>
    <message>
        <source>command %1 was not found on the host</source>
        <translation>das Programm %1 gibt es auf dem Host nicht</translation>
    </message>
    <message>
        <source>Check that the package that provides the command is installed.</source>
        <translation>Wurde sein Paket installiert?</translation>
    </message>
    <message>
        <source>permission denied for %1</source>
        <translation>%1 darf nicht benutzt werden</translation>
    </message>
    <message>
        <source>Check access to the repository (howdahctl check) and try again. If the WAL file is damaged, replace it, or move it out of the repository to restore only the WAL that precedes it.</source>
        <translation>Prüfen Sie den Zugriff auf das Repository (howdahctl check) und versuchen Sie es erneut. Ist die Datei beschädigt, ersetzen Sie sie, oder entfernen Sie sie aus dem Repository, um bis zu ihr wiederherzustellen.</translation>
    </message>
    <message>
        <source>If the database was being dropped at the recovery target, choose an earlier target. Otherwise install the database&apos;s dependencies on this host.</source>
        <translation>Wurde sie zum Recovery-Ziel gerade gelöscht, wählen Sie ein früheres Ziel. Installieren Sie andernfalls auf diesem Host, was sie benötigt.</translation>
    </message>
    <message>
        <source>Check the mirror or the proxy in the host&apos;s apt settings, and what it returns for %1.</source>
        <translation>Prüfen Sie den Mirror oder den Proxy in den apt-Einstellungen des Hosts: Was sagt er zu %1?</translation>
    </message>
    <message>
        <source>The member&apos;s data directory comes from another etcd cluster. Inspect the directory before you move it aside.</source>
        <translation>Sein Datenverzeichnis stammt von einem anderen Cluster. Sehen Sie es sich an, bevor Sie es verschieben.</translation>
    </message>
    <message>
        <source>the object store rejected the access key or the secret key, or the key lacks permissions (HTTP 403)</source>
        <translation>der Objektspeicher lehnt den Access Key, seinen Secret Key oder die Rechte des Schlüssels ab</translation>
    </message>
    <message>
        <source>If the server is Patroni, run systemctl reload for the Patroni unit on that host to reload the certificate. Then try again.</source>
        <translation>Ein Patroni liest sein Zertifikat mit systemctl reload seiner Unit auf jenem Host neu. Starten Sie den Lauf dann erneut.</translation>
    </message>
    <message>
        <source>Move the directory&apos;s contents elsewhere; Howdah does not delete data.</source>
        <translation>Verschieben Sie seinen Inhalt; Howdah löscht keine Daten.</translation>
    </message>
    <message>
        <source>Check the file&apos;s owner and mode, and check dmesg for AppArmor or SELinux denials.</source>
        <translation>Prüfen Sie Besitzer und Rechte, und ob AppArmor oder SELinux es verbietet (dmesg).</translation>
    </message>
</context>
<context>
    <name>howdah::Events</name>
    <message>
        <source>timeline %1</source>
        <translation>Timeline %1</translation>
    </message>
    <message>
        <source>%1 · timeline %2</source>
        <translation>%1 · Timeline %2</translation>
    </message>
    <message>
        <source>from Patroni’s history</source>
        <translation>aus Patronis History</translation>
    </message>
    <message>
        <source>current leader</source>
        <translation>ist jetzt Leader</translation>
    </message>
    <message>
        <source>monitored</source>
        <translation>beobachtet</translation>
    </message>
    <message>
        <source>%1; requested by %2</source>
        <translation>%1; verlangt von %2</translation>
    </message>
</context>
<context>
    <name>howdah::Facts</name>
    <message>
        <source>The inspection of %1 did not complete</source>
        <translation>Der Blick in %1 endete vorzeitig</translation>
    </message>
    <message>
        <source>The host may be busy. Try again.</source>
        <translation>Sehen Sie noch einmal nach; vielleicht ist der Host ausgelastet.</translation>
    </message>
    <message>
        <source>PostgreSQL %1 data in %2, system identifier %3, last checkpoint %4</source>
        <translation>Daten von PostgreSQL %1 in %2, System-Identifier %3, letzter Checkpoint %4</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>databases: %1</source>
        <translation>Datenbanken: %1</translation>
    </message>
    <message>
        <source>empty file system</source>
        <translation>das Dateisystem ist leer</translation>
    </message>
    <message>
        <source>contents: %1</source>
        <translation>darin: %1</translation>
    </message>
    <message>
        <source>%1 of %2 in use</source>
        <translation>%1 von %2 belegt</translation>
    </message>
    <message>
        <source>could not inspect %1 on %2</source>
        <translation>In %1 auf %2 ließ sich nicht hineinsehen</translation>
    </message>
    <message>
        <source>The file system may be damaged or may not have been unmounted cleanly. Nothing was written.</source>
        <translation>Das Dateisystem ist vielleicht beschädigt oder wurde nicht sauber ausgehängt. Es wurde nichts geschrieben.</translation>
    </message>
    <message>
        <source>PostgreSQL %1 (no user data in %2)</source>
        <translation>PostgreSQL %1 ohne eigene Daten in %2</translation>
    </message>
    <message>
        <source>PostgreSQL %1 (user data in %2)</source>
        <translation>PostgreSQL %1 mit fremden Daten in %2</translation>
    </message>
    <message>
        <source>PostgreSQL %1 (databases %2 in %3)</source>
        <translation>PostgreSQL %1 mit den Datenbanken %2 in %3</translation>
    </message>
    <message>
        <source>collect host information</source>
        <translation>Fakten sammeln</translation>
    </message>
    <message>
        <source>mount %1 read-only, inspect it, unmount</source>
        <translation>%1 nur lesend einhängen, hineinsehen, aushängen</translation>
    </message>
    <message>
        <source>could not list the services with systemctl</source>
        <translation>systemctl sagt nicht, welche Dienste es gibt</translation>
    </message>
    <message>
        <source>Check whether the host is overloaded or systemd is not responding, then try again.</source>
        <translation>Ist der Host überlastet, oder hängt dort systemd? Versuchen Sie es danach erneut.</translation>
    </message>
    <message>
        <source>could not read the firewall rules</source>
        <translation>die Firewall nennt ihre Regeln nicht</translation>
    </message>
    <message>
        <source>Check whether the host is overloaded or its firewall service is not responding, then try again.</source>
        <translation>Ist der Host überlastet, oder hängt seine Firewall? Versuchen Sie es danach erneut.</translation>
    </message>
    <message>
        <source>could not read files on the host: %1</source>
        <translation>seine Dateien ließen sich nicht lesen: %1</translation>
    </message>
    <message>
        <source>Check whether the host is overloaded or a file system is not responding, then try again.</source>
        <translation>Ist der Host überlastet, oder hängt dort ein Dateisystem? Versuchen Sie es danach erneut.</translation>
    </message>
    <message>
        <source>%1: could not collect host information (exit code %2)</source>
        <translation>%1: das Sammeln der Fakten endete mit Status %2</translation>
    </message>
    <message>
        <source>the script that collects host information did not start</source>
        <translation>das Faktenskript ist nicht gestartet</translation>
    </message>
    <message>
        <source>Log in manually and run `sudo sh -s`. It should wait for input and print nothing.</source>
        <translation>Melden Sie sich von Hand an und führen Sie `sudo sh -s` aus: Es sollte auf Eingabe warten und nichts ausgeben.</translation>
    </message>
    <message>
        <source>the host information is truncated</source>
        <translation>die Ausgabe des Faktenskripts ist abgeschnitten</translation>
    </message>
    <message>
        <source>Try again. If the error persists, the host is terminating the script that collects the information.</source>
        <translation>Versuchen Sie es erneut; bleibt es so, hat der Host das Skript beendet.</translation>
    </message>
    <message>
        <source>the WAL position of the backup or the timeline history of the leader is unknown</source>
        <translation>die WAL-Position des Backups oder die Timeline-Historie des Leaders ist unbekannt</translation>
    </message>
    <message>
        <source>database %1</source>
        <translation>Datenbank %1</translation>
    </message>
    <message>
        <source>tablespace %1</source>
        <translation>Tablespace %1</translation>
    </message>
    <message>
        <source>replication slot %1</source>
        <translation>Replikationsslot %1</translation>
    </message>
    <message>
        <source>parameter %1</source>
        <translation>Parameter %1</translation>
    </message>
    <message>
        <source>%1 has no writable directory %2, which %3 uses.</source>
        <translation>Auf %1 fehlt ein beschreibbares Verzeichnis %2; verwendet von: %3.</translation>
    </message>
    <message>
        <source>Create the directory on %1, owned by postgres.</source>
        <translation>Legen Sie das Verzeichnis auf %1 mit dem Eigentümer postgres an.</translation>
    </message>
    <message>
        <source>%1 is missing library %2, which %3 uses.</source>
        <translation>Auf %1 fehlt die Bibliothek %2; verwendet von: %3.</translation>
    </message>
    <message>
        <source>On %1, install the library&apos;s package in the version that the database uses.</source>
        <translation>Installieren Sie ihr Paket auf %1 in der Version, die die Datenbank verwendet.</translation>
    </message>
    <message>
        <source>%1 is missing locale %2, which %3 uses.</source>
        <translation>Auf %1 fehlt die Locale %2; verwendet von: %3.</translation>
    </message>
    <message>
        <source>Install or generate the locale on %1. If PostgreSQL is running there, restart it.</source>
        <translation>Installieren oder erzeugen Sie die Locale auf %1. Wenn PostgreSQL dort läuft, starten Sie es neu.</translation>
    </message>
    <message>
        <source>%1 is missing text search file %2, which %3 uses.</source>
        <translation>Auf %1 fehlt die Textsuchedatei %2; verwendet von: %3.</translation>
    </message>
    <message>
        <source>Copy the file from the leader to PostgreSQL&apos;s tsearch_data directory on %1.</source>
        <translation>Kopieren Sie sie vom Leader in das Verzeichnis tsearch_data von PostgreSQL auf %1.</translation>
    </message>
    <message>
        <source>%1 is missing file %2, which %3 uses.</source>
        <translation>Auf %1 fehlt die Datei %2; verwendet von: %3.</translation>
    </message>
    <message>
        <source>Copy the file from the leader to %1 and make it readable by postgres.</source>
        <translation>Kopieren Sie sie vom Leader auf %1, lesbar für postgres.</translation>
    </message>
    <message>
        <source>The text search file %1 differs between %2 and the leader %3.</source>
        <translation>Die Textsuchedatei %1 unterscheidet sich zwischen %2 und dem Leader %3.</translation>
    </message>
    <message>
        <source>Use the same file on all members.</source>
        <translation>Verwenden Sie auf allen Mitgliedern dieselbe Datei.</translation>
    </message>
    <message>
        <source>Collation versions differ: %1 uses %2 and the leader %3 uses %4, so indexes in %5 may return wrong results.</source>
        <translation>%1 sortiert Text mit %2 und der Leader %3 mit %4; Indexe in %5 können daher falsche Ergebnisse liefern.</translation>
    </message>
    <message>
        <source>Use the same operating system release on all members, or run REINDEX after a promotion.</source>
        <translation>Verwenden Sie auf allen Mitgliedern dieselbe Betriebssystemversion, oder führen Sie nach einer Beförderung REINDEX aus.</translation>
    </message>
    <message>
        <source>Install or create the missing item on %1 to match %2.</source>
        <translation>Stellen Sie das auf %1 so bereit wie auf %2.</translation>
    </message>
    <message>
        <source>Install that version of the extension on all members, or run ALTER EXTENSION … UPDATE in the database.</source>
        <translation>Installieren Sie diese Version ihres Pakets auf allen Mitgliedern, oder führen Sie in der Datenbank ALTER EXTENSION … UPDATE aus.</translation>
    </message>
    <message>
        <source>Copy the values of %1 from %2 to the end of postgresql.base.conf in the data directory of %3, and reload that member.</source>
        <translation>Kopieren Sie die Werte von %1 von %2 an das Ende von postgresql.base.conf im Datenverzeichnis von %3, und laden Sie die Konfiguration dieses Mitglieds neu.</translation>
    </message>
    <message>
        <source>The leader %1 discards WAL instead of archiving it; %2 is set up to archive.</source>
        <translation>Der Leader %1 verwirft WAL, statt es zu archivieren; auf %2 ist die Archivierung eingerichtet.</translation>
    </message>
    <message>
        <source>Then take a new base backup, because the archive has a gap.</source>
        <translation>Erstellen Sie danach ein neues Basis-Backup, denn das Archiv hat eine Lücke.</translation>
    </message>
    <message>
        <source>If promoted, %1 would discard WAL instead of archiving it as %2 does.</source>
        <translation>Als Leader würde %1 WAL verwerfen, statt es wie %2 zu archivieren.</translation>
    </message>
    <message>
        <source>%1 has different archive settings than the leader %2.</source>
        <translation>%1 hat andere Archiveinstellungen als der Leader %2.</translation>
    </message>
    <message>
        <source>%1 and the leader %2 have different values for: %3.</source>
        <translation>%1 und der Leader %2 haben verschiedene Werte für: %3.</translation>
    </message>
    <message>
        <source>Set these parameters in postgres.parameters and deploy, or make postgresql.base.conf in the data directory the same on both members and reload them.</source>
        <translation>Setzen Sie sie in postgres.parameters und rollen Sie aus, oder gleichen Sie postgresql.base.conf im Datenverzeichnis beider Mitglieder an und laden Sie deren Konfiguration neu.</translation>
    </message>
    <message>
        <source>The user name map %1 in pg_ident.conf differs between %2 and the leader %3.</source>
        <translation>Die Benutzernamen-Zuordnung %1 in pg_ident.conf unterscheidet sich zwischen %2 und dem Leader %3.</translation>
    </message>
    <message>
        <source>Make pg_ident.conf in the data directory the same on both members, and reload them.</source>
        <translation>Gleichen Sie pg_ident.conf im Datenverzeichnis beider Mitglieder an, und laden Sie deren Konfiguration neu.</translation>
    </message>
    <message>
        <source>%1 cannot read the backup repository, so it could not archive WAL if promoted: %2</source>
        <translation>%1 kann das Backup-Repository nicht lesen und könnte als Leader kein WAL archivieren: %2</translation>
    </message>
    <message>
        <source>Check the network route and the credentials for the repository on %1.</source>
        <translation>Prüfen Sie auf %1 die Netzwerkroute und die Zugangsdaten für das Repository.</translation>
    </message>
    <message>
        <source>Some databases on %1 could not be read, so the member comparison is incomplete.</source>
        <translation>Auf %1 konnten nicht alle Datenbanken gelesen werden; der Vergleich der Mitglieder ist daher unvollständig.</translation>
    </message>
    <message>
        <source>Check that the user postgres can connect to every database on %1.</source>
        <translation>Prüfen Sie, ob sich der Benutzer postgres auf %1 mit jeder Datenbank verbinden kann.</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>check for the libraries, locales, dictionaries and paths that the leader uses</source>
        <translation>die Bibliotheken, Locales, Wörterbücher und Pfade suchen, die der Leader verwendet</translation>
    </message>
    <message>
        <source>could not check the libraries, locales, dictionaries and paths that the leader uses</source>
        <translation>die Bibliotheken, Locales, Wörterbücher und Pfade, die der Leader verwendet, konnten nicht geprüft werden</translation>
    </message>
</context>
<context>
    <name>howdah::Guard</name>
    <message>
        <source>the loss of %1 was not confirmed; nothing was changed</source>
        <translation>dem Verlust wurde nicht zugestimmt: %1; nichts wurde geändert</translation>
    </message>
    <message>
        <source>type %1 to confirm</source>
        <translation>tippen Sie %1, um zuzustimmen</translation>
    </message>
    <message>
        <source>the confirmation does not cover the loss of %1; nothing was changed</source>
        <translation>niemand hat diesem Verlust zugestimmt: %1; nichts wurde geändert</translation>
    </message>
    <message>
        <source>review what would be lost and confirm again</source>
        <translation>sehen Sie sich noch einmal an, was verloren ginge, und stimmen Sie zu</translation>
    </message>
</context>
<context>
    <name>howdah::History</name>
    <message>
        <source>Could not write history file %1: %2</source>
        <translation>Der Verlauf %1 ließ sich nicht schreiben: %2</translation>
    </message>
    <message>
        <source>check the free space and permissions of its directory</source>
        <translation>prüfen Sie Platz und Rechte in seinem Ordner</translation>
    </message>
    <message>
        <source>Could not read history file %1: %2</source>
        <translation>Der Verlauf %1 ließ sich nicht lesen: %2</translation>
    </message>
    <message>
        <source>check the file’s permissions, or delete it to start a new history</source>
        <translation>prüfen Sie seine Rechte oder entfernen Sie ihn: Er wird neu begonnen</translation>
    </message>
    <message>
        <source>Could not read the systemd journal on %1</source>
        <translation>Das Journal von %1 ließ sich nicht lesen</translation>
    </message>
    <message>
        <source>run journalctl on that host</source>
        <translation>versuchen Sie journalctl auf diesem Host</translation>
    </message>
    <message>
        <source>no result in the run log</source>
        <translation>sein Ende steht nicht im Journal</translation>
    </message>
    <message>
        <source>done</source>
        <translation>erledigt</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>fehlgeschlagen</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>angehalten</translation>
    </message>
    <message>
        <source>Run log %1 has no record of a started run</source>
        <translation>Das Journal %1 berichtet von keinem Lauf</translation>
    </message>
    <message>
        <source>When</source>
        <translation>Wann</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Wer</translation>
    </message>
    <message>
        <source>What</source>
        <translation>Was</translation>
    </message>
    <message>
        <source>Outcome</source>
        <translation>Ergebnis</translation>
    </message>
    <message>
        <source>No entries in this computer’s event history for this period.</source>
        <translation>Das Journal dieses Rechners hat dazu in diesem Zeitraum keinen Eintrag.</translation>
    </message>
    <message>
        <source>Entries written by earlier Howdah versions do not identify restores. See the Operations section.</source>
        <translation>Einträge eines früheren Howdah sagen nicht, ob sie Wiederherstellungen waren: siehe „Wer was getan hat“.</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Backups</translation>
    </message>
    <message>
        <source>Finished</source>
        <translation>Beendet</translation>
    </message>
    <message>
        <source>Backup</source>
        <translation>Backup</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>Stored</source>
        <translation>Abgelegt</translation>
    </message>
    <message>
        <source>Corrupt pages</source>
        <translation>Defekte Seiten</translation>
    </message>
    <message>
        <source>The repository contains no backups.</source>
        <translation>Das Repository hat keine.</translation>
    </message>
    <message>
        <source>Backups are not configured in the project.</source>
        <translation>Das Projekt sieht keine Backups vor.</translation>
    </message>
    <message>
        <source>Configured repository: %1, encrypted; retention in days: %2.</source>
        <translation>Laut Projekt: in %1, verschlüsselt; Aufbewahrung in Tagen: %2.</translation>
    </message>
    <message>
        <source>Configured repository: %1, not encrypted by pgBackRest; retention in days: %2.</source>
        <translation>Laut Projekt: in %1, nicht von pgBackRest verschlüsselt; Aufbewahrung in Tagen: %2.</translation>
    </message>
    <message>
        <source>Could not read the repository. %1</source>
        <translation>Das Repository ließ sich nicht lesen. %1</translation>
    </message>
    <message>
        <source>According to the repository, point-in-time recovery is possible from %1 to %2.</source>
        <translation>Laut Liste des Repositorys reicht eine Wiederherstellung von %1 bis %2.</translation>
    </message>
    <message>
        <source>found</source>
        <translation>gefunden</translation>
    </message>
    <message>
        <source>none found</source>
        <translation>keine gefunden</translation>
    </message>
    <message>
        <source>Restore attempts</source>
        <translation>Versuchte Wiederherstellungen</translation>
    </message>
    <message>
        <source>Leader changes</source>
        <translation>Wechsel des Leaders</translation>
    </message>
    <message>
        <source>New leader</source>
        <translation>Neuer Leader</translation>
    </message>
    <message>
        <source>Previous timeline</source>
        <translation>Beendete Timeline</translation>
    </message>
    <message>
        <source>No leader changes in Patroni’s history for this period.</source>
        <translation>Patronis History hat in diesem Zeitraum keinen.</translation>
    </message>
    <message>
        <source>Could not read Patroni’s history from any member.</source>
        <translation>Kein Mitglied hat Patronis History genannt.</translation>
    </message>
    <message>
        <source>Recorded problems</source>
        <translation>Gesehene Probleme</translation>
    </message>
    <message>
        <source>Problems are recorded only while Monitor is open on this computer. Other periods are not covered.</source>
        <translation>Nur solange der Monitor auf diesem Rechner offen war: Über andere Zeiten sagt dies nichts.</translation>
    </message>
    <message>
        <source>Showing the last %1 of %2 entries.</source>
        <translation>Dies sind die letzten %1 von %2.</translation>
    </message>
    <message>
        <source>Operations</source>
        <translation>Wer was getan hat</translation>
    </message>
    <message>
        <source>Source: the event history and run logs of this user account on this computer, which the account can modify. Operations run from elsewhere or manually on the hosts are not included.</source>
        <translation>Aus den Journalen dieses Kontos auf diesem Rechner, die es ändern kann. Was von anderswo oder von Hand auf den Hosts getan wurde, steht nicht darin.</translation>
    </message>
    <message>
        <source>all</source>
        <translation>alle</translation>
    </message>
    <message>
        <source>(set, not shown)</source>
        <translation>(gesetzt, nicht gezeigt)</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Mitglieder</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Mitglied</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Timeline</translation>
    </message>
    <message>
        <source>Lag</source>
        <translation>Rückstand</translation>
    </message>
    <message>
        <source>Started</source>
        <translation>Gestartet</translation>
    </message>
    <message>
        <source>Operating system</source>
        <translation>Betriebssystem</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versionen</translation>
    </message>
    <message>
        <source>Component</source>
        <translation>Von</translation>
    </message>
    <message>
        <source>Version</source>
        <translation>Version</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>The running version is shown for PostgreSQL, Patroni and etcd, and the installed version for the other components.</source>
        <translation>PostgreSQL, Patroni und etcd, wie sie laufen; die anderen, wie sie installiert sind.</translation>
    </message>
    <message>
        <source>Certificates</source>
        <translation>Zertifikate</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Valid until</source>
        <translation>Gültig bis</translation>
    </message>
    <message>
        <source>Howdah has not installed any certificates.</source>
        <translation>Howdah hat keine abgelegt.</translation>
    </message>
    <message>
        <source>missing or unreadable</source>
        <translation>fehlt oder ist nicht lesbar</translation>
    </message>
    <message>
        <source>Could not read this information from %1.</source>
        <translation>Auf %1 nicht gelesen.</translation>
    </message>
    <message>
        <source>PostgreSQL settings</source>
        <translation>Einstellungen von PostgreSQL</translation>
    </message>
    <message>
        <source>Parameter</source>
        <translation>Parameter</translation>
    </message>
    <message>
        <source>Current value</source>
        <translation>In Kraft</translation>
    </message>
    <message>
        <source>Lists the settings that are set in a file or by Patroni, and those related to safety and logging. Values that may contain a secret are not shown.</source>
        <translation>Was eine Datei oder Patroni setzt, dazu Sicherheit und Protokollierung. Texte, die ein Geheimnis enthalten können, werden nicht gezeigt.</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>synchronous while a replica is available</source>
        <translation>synchron, solange es eine Replika gibt</translation>
    </message>
    <message>
        <source>synchronous (strict)</source>
        <translation>streng synchron</translation>
    </message>
    <message>
        <source>asynchronous</source>
        <translation>asynchron</translation>
    </message>
    <message>
        <source>Summary</source>
        <translation>Übersicht</translation>
    </message>
    <message>
        <source>healthy</source>
        <translation>gesund</translation>
    </message>
    <message>
        <source>unhealthy</source>
        <translation>nicht gesund</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>none</source>
        <translation>niemand</translation>
    </message>
    <message>
        <source>Automatic failover</source>
        <translation>Automatischer Failover</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>angehalten</translation>
    </message>
    <message>
        <source>on</source>
        <translation>an</translation>
    </message>
    <message>
        <source>Replication</source>
        <translation>Replikation</translation>
    </message>
    <message>
        <source>%1 of %2 members healthy</source>
        <translation>%1 von %2 Stimmen gesund gesehen</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>%1 did not respond: %2</source>
        <translation>%1 hat nicht geantwortet: %2</translation>
    </message>
    <message>
        <source>problem</source>
        <translation>Problem</translation>
    </message>
    <message>
        <source>warning</source>
        <translation>Warnung</translation>
    </message>
    <message>
        <source>notice</source>
        <translation>Hinweis</translation>
    </message>
    <message>
        <source>Current alerts</source>
        <translation>Aktuelle Alarme</translation>
    </message>
    <message>
        <source>Level</source>
        <translation>Stufe</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Was zu tun ist</translation>
    </message>
    <message>
        <source>No alerts.</source>
        <translation>Es gibt keine.</translation>
    </message>
    <message>
        <source>Report for cluster %1</source>
        <translation>Bericht über den Cluster %1</translation>
    </message>
    <message>
        <source>Generated with Howdah at %1 by %2. All times are UTC.</source>
        <translation>Erstellt mit Howdah am %1 von %2. Alle Zeiten sind UTC.</translation>
    </message>
    <message>
        <source>The settings in effect on %1 differ from the cluster configuration.</source>
        <translation>Auf %1 gelten Einstellungen nicht so, wie der Cluster sie hat.</translation>
    </message>
    <message>
        <source>Update</source>
        <translation>Update</translation>
    </message>
    <message>
        <source>Adoption</source>
        <translation>Übernahme</translation>
    </message>
    <message>
        <source>Undo adoption</source>
        <translation>Rücknahme der Übernahme</translation>
    </message>
    <message>
        <source>Deployment</source>
        <translation>Rollout</translation>
    </message>
    <message>
        <source>%1, %2 of %3 steps</source>
        <translation>%1, %2 von %3 Schritten</translation>
    </message>
</context>
<context>
    <name>howdah::Import</name>
    <message>
        <source>%1:%2: %3 was not imported. Put SSH options in ~/.ssh/config and a jump host in ssh.jump_host.</source>
        <translation>%1:%2: %3 wurde nicht übernommen: Solche Optionen gehören in ~/.ssh/config, ein Jump-Host in ssh.jump_host.</translation>
    </message>
    <message>
        <source>etcd was assigned to the hosts in the inventory&apos;s etcd group; use_external_dcs was ignored.</source>
        <translation>etcd läuft dort, wo die eigene Gruppe des Inventorys es vorsieht; use_external_dcs war dafür nicht nötig.</translation>
    </message>
    <message>
        <source>use_external_dcs is enabled but there is no HAProxy host, so etcd was assigned to the PostgreSQL hosts.</source>
        <translation>use_external_dcs ist an, und es gibt keinen HAProxy-Host: etcd kam auf die PostgreSQL-Hosts.</translation>
    </message>
    <message>
        <source>with_haproxy_load_balancing is disabled, so the balancers group was not imported.</source>
        <translation>with_haproxy_load_balancing ist aus: Die Gruppe balancers wurde weggelassen.</translation>
    </message>
    <message>
        <source>Several hosts are marked as master (%1); %2 will be the initial leader.</source>
        <translation>Mehrere Hosts heißen master (%1): Der Cluster beginnt mit %2.</translation>
    </message>
    <message>
        <source>The hosts connect to each other through their SSH addresses. On EC2, set cluster_address to each host&apos;s private address.</source>
        <translation>Die Hosts erreichen einander unter den Adressen, die SSH benutzt; auf EC2 setzen Sie cluster_address auf die privaten.</translation>
    </message>
    <message>
        <source>Device names such as /dev/xvdb can change after a reboot. Use /dev/disk/by-id paths in hosts[].devices.</source>
        <translation>Gerätenamen wie /dev/xvdb können sich mit einem Neustart ändern: Nennen Sie die Platten in hosts[].devices besser nach /dev/disk/by-id.</translation>
    </message>
    <message>
        <source>The HAProxy statistics page listens on 127.0.0.1. To use another address, set haproxy.stats_bind and haproxy.stats_user.</source>
        <translation>Die Statistikseite von HAProxy lauscht auf 127.0.0.1; für eine andere Adresse setzen Sie haproxy.stats_bind und haproxy.stats_user.</translation>
    </message>
    <message>
        <source>the variable postgresql_cluster is missing</source>
        <translation>die Variable postgresql_cluster fehlt</translation>
    </message>
    <message>
        <source>Define postgresql_cluster with the keys name, primary_port, replica_port, patroni_port and datadir_parent, or specify --cluster NAME.</source>
        <translation>Sie enthält name, primary_port, replica_port, patroni_port und datadir_parent. Oder nennen Sie den Cluster: --cluster NAME.</translation>
    </message>
    <message>
        <source>no cluster name was found</source>
        <translation>der Name des Clusters steht nirgends</translation>
    </message>
    <message>
        <source>Add the variables file as a second file, or specify --cluster NAME.</source>
        <translation>Geben Sie seine Variablen als zweite Datei an, oder nennen Sie ihn: --cluster NAME.</translation>
    </message>
    <message>
        <source>the files describe cluster %1, not %2</source>
        <translation>die Dateien beschreiben den Cluster %1, nicht %2</translation>
    </message>
    <message>
        <source>The hosts were imported from the groups of cluster &quot;%1&quot;.</source>
        <translation>Die Hosts sind die der Gruppen von „%1“.</translation>
    </message>
    <message>
        <source>an autobase inventory</source>
        <translation>Inventory von autobase</translation>
    </message>
    <message>
        <source>a pg-patroni-backrest inventory</source>
        <translation>Inventory des Playbooks pg-patroni-backrest</translation>
    </message>
    <message>
        <source>an Ansible inventory</source>
        <translation>Inventory von Ansible</translation>
    </message>
    <message>
        <source>WAL-G backups</source>
        <translation>Backups mit WAL-G</translation>
    </message>
    <message>
        <source>pg_probackup backups</source>
        <translation>Backups mit pg_probackup</translation>
    </message>
    <message>
        <source>the virtual IP address %1 (if you manage one yourself, set postgres.listen to all)</source>
        <translation>die virtuelle Adresse %1 (haben Sie eine eigene, setzen Sie postgres.listen auf all)</translation>
    </message>
    <message>
        <source>Consul (replaced by etcd)</source>
        <translation>Consul, an dessen Stelle etcd steht</translation>
    </message>
    <message>
        <source>an existing etcd cluster</source>
        <translation>ein etcd, das es schon gibt</translation>
    </message>
    <message>
        <source>schemas and privileges</source>
        <translation>Schemas und Privilegien</translation>
    </message>
    <message>
        <source>Not supported by Howdah: %1.</source>
        <translation>In Howdah gibt es nicht: %1.</translation>
    </message>
    <message>
        <source>patroni_cluster_name is not set, so the cluster was given the autobase default name.</source>
        <translation>Der Name des Clusters steht nirgends (patroni_cluster_name): Er bekam den, den autobase vorgibt.</translation>
    </message>
    <message>
        <source>The source cluster did not use TLS. The new cluster uses TLS but also accepts unencrypted client connections (security.plain_clients).</source>
        <translation>Der Cluster hatte kein TLS: Der neue hat es und nimmt Clients auch ohne an (security.plain_clients).</translation>
    </message>
    <message>
        <source>the inventory contains several clusters: %1</source>
        <translation>das Inventory enthält mehrere Cluster: %1</translation>
    </message>
    <message>
        <source>Select one cluster, for example with --cluster %1.</source>
        <translation>Wählen Sie einen: --cluster %1.</translation>
    </message>
    <message>
        <source>the PostgreSQL host groups are empty: %1</source>
        <translation>die Gruppen der PostgreSQL-Hosts sind leer: %1</translation>
    </message>
    <message>
        <source>Add your hosts to these groups. Lines that start with # are comments.</source>
        <translation>Tragen Sie dort Ihre Hosts ein; ein # am Anfang macht eine Zeile zum Kommentar.</translation>
    </message>
    <message>
        <source>no PostgreSQL host group was found</source>
        <translation>keine Gruppe von PostgreSQL-Hosts gefunden</translation>
    </message>
    <message>
        <source>Name the groups [master], [replica] and [haproxy], as the playbook does.</source>
        <translation>Nennen Sie die Gruppen [master], [replica] und [haproxy], wie das Playbook es tut.</translation>
    </message>
    <message>
        <source>Ungrouped hosts were not imported: %1.</source>
        <translation>Hosts ohne Gruppe wurden weggelassen: %1.</translation>
    </message>
    <message>
        <source>the file is already a Howdah project file</source>
        <translation>das ist schon eine Projektdatei von Howdah</translation>
    </message>
    <message>
        <source>No import is needed. Run howdahctl check %1.</source>
        <translation>Es gibt nichts zu importieren: howdahctl check %1.</translation>
    </message>
    <message>
        <source>Kubernetes manifests cannot be imported</source>
        <translation>das ist ein Manifest von Kubernetes</translation>
    </message>
    <message>
        <source>Import a patroni.yml, or the output of `patronictl show-config` and `patronictl list` from the running cluster.</source>
        <translation>Howdah liest eine patroni.yml: `patronictl show-config` und `patronictl list` eines laufenden Clusters sagen dasselbe.</translation>
    </message>
    <message>
        <source>dynamic inventories (inventory plugins) cannot be imported</source>
        <translation>das konfiguriert ein Plugin, das die Hosts erst abfragt</translation>
    </message>
    <message>
        <source>Export a static inventory first: ansible-inventory -i %1 --list --yaml &gt; inventory.yml.</source>
        <translation>Schreiben Sie sie zuerst in eine Datei: ansible-inventory -i %1 --list --yaml &gt; inventory.yml.</translation>
    </message>
    <message>
        <source>the file is encrypted with ansible-vault</source>
        <translation>die Datei ist mit ansible-vault verschlüsselt</translation>
    </message>
    <message>
        <source>Import a decrypted copy: ansible-vault view %1 &gt; copy.</source>
        <translation>Importieren Sie eine entschlüsselte Kopie: ansible-vault view %1 &gt; copy.</translation>
    </message>
    <message>
        <source>Quote Jinja expressions: &quot;{{ … }}&quot;.</source>
        <translation>Ein Jinja-Ausdruck braucht Anführungszeichen: &quot;{{ … }}&quot;.</translation>
    </message>
    <message>
        <source>could not read %1: %2</source>
        <translation>%1 ist nicht lesbar: %2</translation>
    </message>
    <message>
        <source>could not read %1: it is a directory</source>
        <translation>%1 ist nicht lesbar: Es ist ein Ordner</translation>
    </message>
    <message>
        <source>Specify the inventory file in that directory. Its group_vars and host_vars are read automatically.</source>
        <translation>Nennen Sie das Inventory darin. Seine group_vars und host_vars werden gefunden.</translation>
    </message>
    <message>
        <source>the file exceeds the size limit of %1 bytes</source>
        <translation>die Datei ist größer als die erlaubten %1 Bytes</translation>
    </message>
    <message>
        <source>Check that this is the right file. From a large inventory, only the cluster&apos;s groups and their variables are needed.</source>
        <translation>Ist das die richtige Datei? Von einem großen Inventory genügen die Gruppen des Clusters und ihre Variablen.</translation>
    </message>
    <message>
        <source>SSH and sudo passwords were not imported; howdahctl prompts for them when it connects.</source>
        <translation>Passwörter für SSH und sudo wurden weggelassen: howdahctl fragt beim Verbinden danach.</translation>
    </message>
    <message>
        <source>Values encrypted with ansible-vault were not imported: %1.</source>
        <translation>Mit ansible-vault verschlüsselt und weggelassen: %1.</translation>
    </message>
    <message>
        <source>the file is not a YAML map of variables</source>
        <translation>die Datei besteht nicht aus Variablen mit ihren Werten</translation>
    </message>
    <message>
        <source>Import the playbook&apos;s group_vars/all/vars.yml.</source>
        <translation>Importieren Sie group_vars/all/vars.yml des Playbooks.</translation>
    </message>
    <message>
        <source>only one inventory can be imported at a time, and %1 is also an inventory</source>
        <translation>das ist ein zweites Inventory neben %1</translation>
    </message>
    <message>
        <source>Import each inventory separately.</source>
        <translation>Importieren Sie jedes für sich.</translation>
    </message>
    <message>
        <source>no hosts were found in %1</source>
        <translation>%1: Hier stehen keine Hosts</translation>
    </message>
    <message>
        <source>Also specify a file that lists the hosts: hosts.cfg, pigsty.yml or a patroni.yml.</source>
        <translation>Geben Sie auch das Inventory an: hosts.cfg, pigsty.yml oder eine patroni.yml.</translation>
    </message>
    <message>
        <source>Retention by number of full backups (%1) was converted to the equivalent backup.retain_days: %2.</source>
        <translation>Volle Backups wurden nach Anzahl aufbewahrt (%1); backup.retain_days %2 bewahrt ebenso viele auf.</translation>
    </message>
    <message>
        <source>Passwords and keys are never stored in a project, so these were not imported: %1. To keep them, run `howdahctl import … --secrets FILE`. Otherwise Howdah generates new ones and prompts for the S3 keys.</source>
        <translation>Passwörter und Schlüssel stehen nie in einem Projekt; diese wurden weggelassen: %1. `howdahctl import … --secrets FILE` bewahrt sie auf; ohne das erzeugt Howdah neue und fragt nach den Schlüsseln des Buckets.</translation>
    </message>
    <message>
        <source>%1:%2: %3; the value was not imported.</source>
        <translation>%1:%2: %3; das wurde weggelassen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is a Jinja expression</source>
        <translation>„%1“ ist ein Jinja-Ausdruck</translation>
    </message>
    <message>
        <source>Howdah substitutes only simple variables. Replace the expression with its value.</source>
        <translation>Howdah setzt nur einfache Variablen ein; schreiben Sie den Wert selbst hin.</translation>
    </message>
    <message>
        <source>Not imported, because only Ansible can evaluate their Jinja expressions: %1.</source>
        <translation>Weggelassen, weil nur Ansible es auswerten kann (Jinja): %1.</translation>
    </message>
    <message>
        <source>%1 and %2 more</source>
        <translation>%1 und %2 weitere</translation>
    </message>
    <message>
        <source>the line is not valid UTF-8</source>
        <translation>die Zeile ist kein gültiges UTF-8</translation>
    </message>
    <message>
        <source>Save the file as UTF-8.</source>
        <translation>Speichern Sie die Datei als UTF-8.</translation>
    </message>
    <message>
        <source>the line contains a Unicode noncharacter</source>
        <translation>die Zeile enthält einen Codepunkt, der kein Zeichen ist</translation>
    </message>
    <message>
        <source>Check that this is a text file, and retype the line.</source>
        <translation>Ist das eine Textdatei? Schreiben Sie die Zeile neu.</translation>
    </message>
    <message>
        <source>invalid section header &quot;%1&quot;</source>
        <translation>„%1“ ist kein Abschnitt</translation>
    </message>
    <message>
        <source>Valid section headers are [group], [group:children] and [group:vars].</source>
        <translation>Ansible kennt [group], [group:children] und [group:vars].</translation>
    </message>
    <message>
        <source>unknown section type &quot;:%1&quot;</source>
        <translation>unbekannte Art von Abschnitt „:%1“</translation>
    </message>
    <message>
        <source>expected a host name, found &quot;%1&quot;</source>
        <translation>„%1“ steht dort, wo ein Hostname hingehört</translation>
    </message>
    <message>
        <source>Start each line with a host name. Put group variables in [%1:vars].</source>
        <translation>Eine Zeile beginnt mit dem Host; Variablen einer Gruppe gehören in [%1:vars].</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not of the form variable=value</source>
        <translation>„%1“ hat nicht die Form variable=value</translation>
    </message>
    <message>
        <source>Quote values that contain spaces.</source>
        <translation>Setzen Sie einen Wert mit Leerzeichen in Anführungszeichen.</translation>
    </message>
    <message>
        <source>the inventory has more than %1 hosts</source>
        <translation>mehr als %1 Hosts</translation>
    </message>
    <message>
        <source>Import a copy that contains only this cluster&apos;s groups.</source>
        <translation>Importieren Sie eine Kopie, die nur die Gruppen des Clusters enthält.</translation>
    </message>
    <message>
        <source>[%1:children] must list one group per line</source>
        <translation>[%1:children] nimmt eine Gruppe je Zeile</translation>
    </message>
    <message>
        <source>[%1:children] refers to group &quot;%2&quot;, which does not exist</source>
        <translation>[%1:children] nennt die Gruppe „%2“, die es nicht gibt</translation>
    </message>
    <message>
        <source>the group &quot;%1&quot; contains itself</source>
        <translation>die Gruppe „%1“ enthält sich selbst</translation>
    </message>
    <message>
        <source>invalid range &quot;%1&quot;</source>
        <translation>„%1“ ist kein Bereich</translation>
    </message>
    <message>
        <source>Write a range as [1:3], [01:10] or [a:c].</source>
        <translation>Bereiche schreibt man [1:3], [01:10] oder [a:c].</translation>
    </message>
    <message>
        <source>the range &quot;%1&quot; is empty</source>
        <translation>der Bereich „%1“ ist leer</translation>
    </message>
    <message>
        <source>the range &quot;%1&quot; expands to more than %2 hosts</source>
        <translation>der Bereich „%1“ steht für mehr als %2 Hosts</translation>
    </message>
    <message>
        <source>unterminated quote (%1)</source>
        <translation>ein Anführungszeichen (%1) wird nicht geschlossen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; expands to more than %2 hosts</source>
        <translation>„%1“ steht für mehr als %2 Hosts</translation>
    </message>
    <message>
        <source>too many hosts for one cluster: %1</source>
        <translation>der Cluster hätte %1 Hosts</translation>
    </message>
    <message>
        <source>List only this cluster&apos;s hosts in the groups [master], [replica] and [haproxy].</source>
        <translation>Setzen Sie seine eigenen Hosts in die Gruppen [master], [replica] und [haproxy].</translation>
    </message>
    <message>
        <source>These hosts were renamed (original name in parentheses): %1.</source>
        <translation>Hosts haben hier Namen bekommen: %1.</translation>
    </message>
    <message>
        <source>Files encrypted with ansible-vault were not read: %1. If they contain settings other than passwords, import a copy decrypted with `ansible-vault view`.</source>
        <translation>Mit ansible-vault verschlüsselt und nicht gelesen: %1. Steht dort mehr als Passwörter, importieren Sie eine Kopie aus `ansible-vault view`.</translation>
    </message>
    <message>
        <source>cluster %1 was not found in the files</source>
        <translation>in den Dateien kommt der Cluster %1 nicht vor</translation>
    </message>
    <message>
        <source>Available clusters: %1.</source>
        <translation>Vorhanden: %1.</translation>
    </message>
    <message>
        <source>no cluster name (scope) was found</source>
        <translation>der Name des Clusters steht nirgends (scope)</translation>
    </message>
    <message>
        <source>the files describe several clusters: %1</source>
        <translation>die Dateien gehören zu mehreren Clustern: %1</translation>
    </message>
    <message>
        <source>Specify the cluster to import: --cluster %1.</source>
        <translation>Nennen Sie den gewünschten: --cluster %1.</translation>
    </message>
    <message>
        <source>These hosts run only etcd: %1. If other clusters use that etcd, remove these hosts from the project and assign the etcd role to the PostgreSQL hosts.</source>
        <translation>Diese Hosts haben nur etcd: %1. Benutzen es auch andere Cluster, entfernen Sie die Hosts, und geben Sie den Mitgliedern die Rolle etcd.</translation>
    </message>
    <message>
        <source>The new cluster uses etcd instead of %1.</source>
        <translation>etcd tritt an die Stelle von %1.</translation>
    </message>
    <message>
        <source>the member list has more than %1 members</source>
        <translation>die Liste hat mehr als %1 Mitglieder</translation>
    </message>
    <message>
        <source>Import the output of `patronictl list` for this cluster only.</source>
        <translation>Geben Sie die Ausgabe von `patronictl list` für diesen einen Cluster an.</translation>
    </message>
    <message>
        <source>no members of cluster %1 were found in the files</source>
        <translation>die Dateien nennen kein Mitglied des Clusters %1</translation>
    </message>
    <message>
        <source>Save the output of `patronictl list` and add it as a second file.</source>
        <translation>Speichern Sie die Ausgabe von `patronictl list`, und geben Sie sie als zweite Datei an.</translation>
    </message>
    <message>
        <source>A patroni.yml describes only one member. To import the others, add the output of `patronictl list` as a second file, or add each member&apos;s patroni.yml.</source>
        <translation>Eine patroni.yml kennt nur ein Mitglied: Geben Sie für die anderen die Ausgabe von `patronictl list` als zweite Datei an, oder die patroni.yml eines jeden.</translation>
    </message>
    <message>
        <source>The members&apos; addresses are also used for SSH. Set the SSH user. If a host has a separate SSH address, enter that as its address.</source>
        <translation>SSH benutzt die Adressen der Mitglieder; setzen Sie den Benutzer und, wo sie abweicht, die jeweilige Adresse.</translation>
    </message>
    <message>
        <source>A Patroni configuration does not include databases or load balancers. Fill in postgres.databases and assign the haproxy role to a host.</source>
        <translation>Patroni kennt weder Datenbanken noch Load-Balancer: Füllen Sie postgres.databases aus, und geben Sie einem Host die Rolle haproxy.</translation>
    </message>
    <message>
        <source>a Patroni configuration</source>
        <translation>Konfiguration von Patroni</translation>
    </message>
    <message>
        <source>PostgreSQL %1 was detected from the paths. If the hosts&apos; distribution ships a different version, set packages.source to pgdg.</source>
        <translation>PostgreSQL %1 ergab sich aus den Pfaden. Hat das Debian der Hosts eine andere Version, setzen Sie packages.source auf pgdg.</translation>
    </message>
    <message>
        <source>The source server did not use TLS. The new cluster uses TLS but also accepts unencrypted client connections (security.plain_clients).</source>
        <translation>PostgreSQL hatte kein TLS: Der neue Cluster hat es und nimmt Clients auch ohne an (security.plain_clients).</translation>
    </message>
    <message>
        <source>no host group defines pg_cluster</source>
        <translation>keine Gruppe mit Hosts hat ein pg_cluster</translation>
    </message>
    <message>
        <source>the inventory has no cluster &quot;%1&quot;</source>
        <translation>das Inventory hat keinen Cluster „%1“</translation>
    </message>
    <message>
        <source>The inventory&apos;s etcd hosts also serve other clusters, so this cluster gets its own etcd on its PostgreSQL hosts.</source>
        <translation>Die Hosts von etcd bedienen auch andere Cluster: Die Mitglieder dieses Clusters bekommen ein eigenes etcd.</translation>
    </message>
    <message>
        <source>a Pigsty inventory</source>
        <translation>Inventory von pigsty</translation>
    </message>
    <message>
        <source>Extension groups were not imported (%1). List the individual extensions that you use in postgres.extensions.</source>
        <translation>Für Sammlungen von Erweiterungen gibt es keine Entsprechung: Nennen Sie die, die Sie benutzen, in postgres.extensions (%1).</translation>
    </message>
    <message>
        <source>PgBouncer (behind Pigsty&apos;s ports 5433 and 5434), so applications connect to PostgreSQL without a pooler</source>
        <translation>PgBouncer, zu dem dort die Ports 5433 und 5434 führen: Anwendungen kommen direkt zu PostgreSQL</translation>
    </message>
    <message>
        <source>The keys of postgresql_cluster are name, primary_port, replica_port, patroni_port and datadir_parent.</source>
        <translation>Sie enthält name, primary_port, replica_port, patroni_port und datadir_parent.</translation>
    </message>
    <message>
        <source>the items of postgresql_cluster must be maps</source>
        <translation>postgresql_cluster muss Gruppen von Schlüsseln enthalten</translation>
    </message>
    <message>
        <source>postgresql_cluster defines more than one cluster</source>
        <translation>postgresql_cluster beschreibt einen zweiten Cluster</translation>
    </message>
    <message>
        <source>A project describes one cluster. Import each cluster from a separate file.</source>
        <translation>Ein Projekt ist ein Cluster: Importieren Sie jeden aus einer eigenen Datei.</translation>
    </message>
    <message>
        <source>postgresql_cluster must be a map or a list</source>
        <translation>postgresql_cluster muss eine Gruppe von Schlüsseln oder eine Liste sein</translation>
    </message>
    <message>
        <source>postgresql_cluster has no name</source>
        <translation>postgresql_cluster hat keinen Namen</translation>
    </message>
    <message>
        <source>Add a cluster name, such as prod.</source>
        <translation>Geben Sie ihm einen, etwa prod.</translation>
    </message>
    <message>
        <source>a disk has no mount_point</source>
        <translation>eine Platte hat keinen mount_point</translation>
    </message>
    <message>
        <source>Each disk needs mount_point, device_raw and device_formatted.</source>
        <translation>Jede hat mount_point, device_raw und device_formatted.</translation>
    </message>
    <message>
        <source>add_disk is enabled but disk_list is empty, so no disks were imported.</source>
        <translation>add_disk ist an, und disk_list ist leer: Es wurden keine Platten übernommen.</translation>
    </message>
    <message>
        <source>PostGIS will be installed, as in the playbook. For TimescaleDB, add &quot;timescaledb&quot; to postgres.extensions.</source>
        <translation>PostGIS wird installiert, wie es das Playbook tat; für TimescaleDB tragen Sie „timescaledb“ in postgres.extensions ein.</translation>
    </message>
    <message>
        <source>Clients other than the project&apos;s hosts can connect only from the networks in postgres.client_networks.</source>
        <translation>Andere Clients als die Hosts des Projekts lässt nur postgres.client_networks herein.</translation>
    </message>
    <message>
        <source>The playbook upgraded the operating system and rebooted the hosts. To do the same, enable os.upgrade and os.allow_reboot.</source>
        <translation>Das Playbook hat das Betriebssystem aktualisiert und die Hosts neu gestartet; wollen Sie das auch, schalten Sie os.upgrade und os.allow_reboot ein.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid cluster name. Use lowercase letters, digits, _ and -.</source>
        <translation>Geben Sie dem Cluster „%1“ einen Namen aus Kleinbuchstaben, Ziffern, _ und -.</translation>
    </message>
    <message>
        <source>Cluster &quot;%1&quot; was renamed to &quot;%2&quot;: only lowercase letters, digits, _ and - are allowed.</source>
        <translation>Der Cluster „%1“ heißt hier „%2“: nur Kleinbuchstaben, Ziffern, _ und -.</translation>
    </message>
    <message>
        <source>Not imported into %1: %2. %3</source>
        <translation>Weggelassen aus %1: %2. %3</translation>
    </message>
    <message>
        <source>Parameters managed by Howdah were not imported: %1.</source>
        <translation>Parameter, die Howdah selbst bestimmt, wurden weggelassen: %1.</translation>
    </message>
    <message>
        <source>backup.s3.ca_file must be a file on this computer. Copy %1 from a host and set the path of the copy.</source>
        <translation>backup.s3.ca_file muss eine Datei auf diesem Rechner sein: Kopieren Sie %1 von einem Host, und nennen Sie die Kopie.</translation>
    </message>
    <message>
        <source>The backup settings were not imported: %1. In the &quot;backup&quot; section, configure an S3 bucket or a mount shared by all hosts.</source>
        <translation>Backups wurden nicht übernommen: %1. Füllen Sie „backup“ aus: ein Bucket oder ein eingehängtes Verzeichnis, das alle Hosts teilen.</translation>
    </message>
    <message>
        <source>Howdah does not support a dedicated repository host (%1)</source>
        <translation>sie liegen auf einem Repository-Host (%1), den es in Howdah nicht gibt</translation>
    </message>
    <message>
        <source>Howdah does not support repository type %1</source>
        <translation>Howdah hat kein Repository vom Typ %1</translation>
    </message>
    <message>
        <source>the repository is local to each host, so losing a host loses its backups</source>
        <translation>jeder Host bewahrt seine eigenen auf, und sie gingen mit ihm verloren</translation>
    </message>
    <message>
        <source>The backup repository is defined in pgbackrest.conf. Add that file to the import, or set the backup type, bucket, endpoint and region.</source>
        <translation>Wohin die Backups gehen, steht in pgbackrest.conf: Geben Sie diese als weitere Datei an, oder tragen Sie Art, Bucket, Endpunkt und Region der Backups ein.</translation>
    </message>
    <message>
        <source>The cron schedule &quot;%1&quot; has no equivalent systemd calendar event. Review the schedules in the &quot;backup&quot; section.</source>
        <translation>Kein Kalenderereignis bedeutet dasselbe wie „%1“ bei cron: Prüfen Sie die Zeitpläne in „backup“.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be a single value</source>
        <translation>„%1“ muss ein einzelner Wert sein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is encrypted with ansible-vault</source>
        <translation>„%1“ ist mit ansible-vault verschlüsselt</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be true or false; found &quot;%2&quot;</source>
        <translation>„%1“ verlangt true oder false, gefunden wurde „%2“</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be a number; found &quot;%2&quot;</source>
        <translation>„%1“ verlangt eine Zahl, gefunden wurde „%2“</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be a port number; found &quot;%2&quot;</source>
        <translation>„%1“ verlangt einen Port, gefunden wurde „%2“</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be a map</source>
        <translation>„%1“ muss eine Gruppe von Schlüsseln sein</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be a list</source>
        <translation>„%1“ muss eine Liste sein</translation>
    </message>
    <message>
        <source>the items of &quot;%1&quot; must be maps</source>
        <translation>„%1“ muss Gruppen von Schlüsseln enthalten</translation>
    </message>
    <message>
        <source>pg_hba rules not imported, because Howdah writes its own for local connections and replication: %1. Add those that other clients need to postgres.hba.</source>
        <translation>pg_hba-Regeln nicht importiert, weil Howdah für lokale Verbindungen und Replikation eigene schreibt: %1. Tragen Sie Regeln, die andere Clients brauchen, in postgres.hba ein.</translation>
    </message>
    <message>
        <source>pg_hba rules not imported, because an earlier rule always matches first: %1.</source>
        <translation>pg_hba-Regeln nicht importiert, weil immer eine frühere Regel zutrifft: %1.</translation>
    </message>
    <message>
        <source>pg_hba rules not imported, because PostgreSQL rejects a connection that matches no rule: %1.</source>
        <translation>pg_hba-Regeln nicht importiert, weil PostgreSQL eine Verbindung ohne passende Regel ohnehin abweist: %1.</translation>
    </message>
    <message>
        <source>pg_hba rules not imported, because they allow every address: %1. List the networks of the clients in postgres.client_networks.</source>
        <translation>pg_hba-Regeln nicht importiert, weil sie jede Adresse zulassen: %1. Tragen Sie die Netze der Clients in postgres.client_networks ein.</translation>
    </message>
    <message>
        <source>Clients in these networks must now use TLS: %1. To allow unencrypted connections, set security.plain_clients.</source>
        <translation>Clients in diesen Netzen müssen jetzt TLS verwenden: %1. Setzen Sie security.plain_clients, um unverschlüsselte Verbindungen zuzulassen.</translation>
    </message>
    <message>
        <source>all %1 hosts</source>
        <translation>alle %1 Hosts</translation>
    </message>
    <message>
        <source>all hosts except %1</source>
        <translation>alle Hosts außer %1</translation>
    </message>
    <message>
        <source>%1:%2: these hosts of group %3 and their variables were not imported: %4.</source>
        <translation>%1:%2: aus der Gruppe %3 samt ihren Variablen nicht importiert: %4.</translation>
    </message>
    <message>
        <source>the file is empty or contains only comments</source>
        <translation>die Datei ist leer oder enthält nur Kommentare</translation>
    </message>
    <message>
        <source>Specify an Ansible inventory, a pigsty.yml or a patroni.yml.</source>
        <translation>Geben Sie ein Ansible-Inventory, eine pigsty.yml oder eine patroni.yml an.</translation>
    </message>
    <message>
        <source>The member list %1 was not imported; the hosts come from the inventory.</source>
        <translation>Die Mitgliederliste %1 wurde nicht importiert: Die Hosts stammen aus dem Inventory.</translation>
    </message>
    <message>
        <source>%1 (line %2)</source>
        <translation>%1 (Zeile %2)</translation>
    </message>
    <message>
        <source>Not imported from %1: %2.</source>
        <translation>Nicht importiert aus %1: %2.</translation>
    </message>
    <message>
        <source>Tag %1 of %2 is the string &quot;%3&quot;, which Patroni treats as true; it was imported as true.</source>
        <translation>Das Tag %1 von %2 ist der Text „%3“, den Patroni als wahr wertet; es wurde als true importiert.</translation>
    </message>
    <message>
        <source>Howdah does not support delayed replicas (recovery_min_apply_delay). The only member was imported as the leader; replicas that you add are not delayed.</source>
        <translation>Howdah unterstützt keine verzögerten Replikate (recovery_min_apply_delay). Das einzige Mitglied wurde als Leader importiert; Replikate, die Sie hinzufügen, sind nicht verzögert.</translation>
    </message>
    <message>
        <source>%1 lists member %2 at address %3, port %4; the project uses address %5, port %6.</source>
        <translation>%1 nennt für %2 die Adresse %3, Port %4; das Projekt verwendet %5, Port %6.</translation>
    </message>
    <message>
        <source>The members of cluster %1 were not imported.</source>
        <translation>Die Mitglieder des Clusters %1 wurden nicht importiert.</translation>
    </message>
    <message>
        <source>Patroni ignores these parameters in a member&apos;s own configuration, but they take effect in the new cluster: %1.</source>
        <translation>Patroni ignoriert diese Parameter in der eigenen Konfiguration eines Mitglieds, im neuen Cluster werden sie aber wirksam: %1.</translation>
    </message>
    <message>
        <source>Only the port of %1.listen (%2) was imported: each member listens on its own address.</source>
        <translation>Von %1.listen (%2) wurde nur der Port importiert: Jedes Mitglied lauscht auf seiner eigenen Adresse.</translation>
    </message>
    <message>
        <source>Only the pg_extensions entries that a database uses were imported. Add any others that you need to postgres.extensions: %1.</source>
        <translation>Von pg_extensions wurden nur die importiert, die eine Datenbank verwendet. Tragen Sie weitere bei Bedarf in postgres.extensions ein: %1.</translation>
    </message>
    <message>
        <source>%1 is set to %2, but the data directory of the new cluster will be %3.</source>
        <translation>%1 ist %2; das Datenverzeichnis des neuen Clusters ist %3.</translation>
    </message>
    <message>
        <source>Howdah creates only the roles that own a database. Create these roles after the deployment: %1.</source>
        <translation>Howdah legt nur Rollen an, denen eine Datenbank gehört. Legen Sie diese Rollen nach dem Deployment an: %1.</translation>
    </message>
    <message>
        <source>synchronous_mode is quorum; the new cluster uses one synchronous standby instead.</source>
        <translation>synchronous_mode ist quorum; der neue Cluster verwendet stattdessen einen synchronen Standby.</translation>
    </message>
    <message>
        <source>The incremental backup scheduled at &quot;%1&quot; was imported as a differential backup.</source>
        <translation>Das inkrementelle Backup um „%1“ wurde als differenzielles Backup importiert.</translation>
    </message>
    <message>
        <source>To import the member as an ordinary replica, remove the setting from a copy of the file.</source>
        <translation>Um das Mitglied als gewöhnliches Replikat zu importieren, entfernen Sie die Einstellung aus einer Kopie der Datei.</translation>
    </message>
    <message>
        <source>a standby cluster</source>
        <translation>einen Standby-Cluster</translation>
    </message>
    <message>
        <source>Import the primary cluster. To create an independent cluster with these settings, remove the setting from a copy of the file.</source>
        <translation>Importieren Sie den primären Cluster. Um einen eigenständigen Cluster mit diesen Einstellungen anzulegen, entfernen Sie die Einstellung aus einer Kopie der Datei.</translation>
    </message>
    <message>
        <source>a Citus cluster</source>
        <translation>einen Citus-Cluster</translation>
    </message>
    <message>
        <source>To import one group as an independent cluster, remove the setting and the other groups from a copy of the files.</source>
        <translation>Um eine Gruppe als eigenständigen Cluster zu importieren, entfernen Sie die Einstellung und die anderen Gruppen aus einer Kopie der Dateien.</translation>
    </message>
    <message>
        <source>a cascading replica</source>
        <translation>ein kaskadierendes Replikat</translation>
    </message>
    <message>
        <source>a delayed replica</source>
        <translation>ein verzögertes Replikat</translation>
    </message>
    <message>
        <source>a replica that does not stream</source>
        <translation>ein Replikat ohne Streaming</translation>
    </message>
    <message>
        <source>several instances on one host</source>
        <translation>mehrere Instanzen auf einem Host</translation>
    </message>
    <message>
        <source>In a copy of the files, assign each member to a separate host.</source>
        <translation>Geben Sie in einer Kopie der Dateien jedem Mitglied einen eigenen Host.</translation>
    </message>
    <message>
        <source>a server other than PostgreSQL</source>
        <translation>einen anderen Server als PostgreSQL</translation>
    </message>
    <message>
        <source>To create a PostgreSQL cluster on these hosts, remove the setting from a copy of the file.</source>
        <translation>Um auf diesen Hosts einen PostgreSQL-Cluster anzulegen, entfernen Sie die Einstellung aus einer Kopie der Datei.</translation>
    </message>
    <message>
        <source>cannot import the cluster: %1 describes %2, which Howdah does not support</source>
        <translation>der Cluster kann nicht importiert werden: %1 beschreibt %2, was Howdah nicht unterstützt</translation>
    </message>
    <message>
        <source>cannot import the cluster: the members %1 and %2 are both on %3, and Howdah supports one member per host</source>
        <translation>der Cluster kann nicht importiert werden: Die Mitglieder %1 und %2 liegen beide auf %3, und Howdah unterstützt ein Mitglied je Host</translation>
    </message>
    <message>
        <source>The AWS profile &quot;%1&quot; assumes a role, so its credentials expire.</source>
        <translation>Das AWS-Profil „%1“ übernimmt eine Rolle; seine Zugangsdaten laufen daher ab.</translation>
    </message>
    <message>
        <source>The AWS profile &quot;%1&quot; uses single sign-on (SSO), so its credentials expire.</source>
        <translation>Das AWS-Profil „%1“ verwendet Single Sign-on (SSO); seine Zugangsdaten laufen daher ab.</translation>
    </message>
    <message>
        <source>The AWS profile &quot;%1&quot; has a session token, so its credentials expire.</source>
        <translation>Das AWS-Profil „%1“ hat ein Session-Token; seine Zugangsdaten laufen daher ab.</translation>
    </message>
    <message>
        <source>The AWS profile &quot;%1&quot; does not contain both an access key and a secret key.</source>
        <translation>Im AWS-Profil „%1“ fehlt der Access Key oder der Secret Key.</translation>
    </message>
    <message>
        <source>Cannot read the AWS profiles in %1: %2</source>
        <translation>Die AWS-Profile in %1 können nicht gelesen werden: %2</translation>
    </message>
    <message>
        <source>Check the file, or enter the keys below.</source>
        <translation>Prüfen Sie die Datei, oder geben Sie die Schlüssel unten ein.</translation>
    </message>
    <message>
        <source>Backups need the long-term keys of an IAM user, or the instance role on EC2.</source>
        <translation>Backups benötigen die dauerhaften Schlüssel eines IAM-Benutzers oder auf EC2 die Instanzrolle.</translation>
    </message>
    <message>
        <source>No AWS profile was found in %1 or %2.</source>
        <translation>In %1 und %2 wurde kein AWS-Profil gefunden.</translation>
    </message>
    <message>
        <source>Enter the keys below.</source>
        <translation>Geben Sie die Schlüssel unten ein.</translation>
    </message>
</context>
<context>
    <name>howdah::Operation</name>
    <message>
        <source>last known lag: %1 bytes</source>
        <translation>zuletzt %1 Bytes zurück</translation>
    </message>
    <message>
        <source>lag unknown</source>
        <translation>ihr Rückstand ist nicht bekannt</translation>
    </message>
    <message>
        <source>Switch over from %1 to %2</source>
        <translation>Switchover von %1 zu %2</translation>
    </message>
    <message>
        <source>(no leader)</source>
        <translation>(kein Leader)</translation>
    </message>
    <message>
        <source>cluster %1 has no leader to switch over from</source>
        <translation>der Cluster %1 hat keinen Leader, der die Rolle abgeben könnte</translation>
    </message>
    <message>
        <source>use a failover when the cluster has no leader</source>
        <translation>ein Cluster ohne Leader braucht einen Failover</translation>
    </message>
    <message>
        <source>bring a replica back online first</source>
        <translation>zuerst eine Replika zurückholen</translation>
    </message>
    <message>
        <source>%1 cannot be promoted: %2</source>
        <translation>%1 kann nicht übernehmen: %2</translation>
    </message>
    <message>
        <source>it is not a member</source>
        <translation>es ist kein Mitglied</translation>
    </message>
    <message>
        <source>it is already the leader</source>
        <translation>es ist der Leader</translation>
    </message>
    <message>
        <source>its state is &quot;%1&quot;</source>
        <translation>der Status ist „%1“</translation>
    </message>
    <message>
        <source>specify a running replica</source>
        <translation>eine laufende Replika nennen</translation>
    </message>
    <message>
        <source>cluster %1 is paused, so Patroni does not choose a candidate automatically</source>
        <translation>der Cluster %1 ist pausiert: Patroni wählt niemanden von selbst</translation>
    </message>
    <message>
        <source>specify a candidate, or resume automatic failover first</source>
        <translation>den Kandidaten nennen oder zuerst fortsetzen</translation>
    </message>
    <message>
        <source>%1 is shut down cleanly; all committed transactions are replicated to %2 (%3).</source>
        <translation>%1 wird sauber angehalten; alles dort Bestätigte erreicht %2 (%3).</translation>
    </message>
    <message>
        <source>Writes fail for a few seconds, until %1 is promoted and HAProxy detects the change.</source>
        <translation>Schreibzugriffe scheitern einige Sekunden lang, bis %1 Leader ist und HAProxy es gesehen hat.</translation>
    </message>
    <message>
        <source>%1 rejoins as a replica automatically.</source>
        <translation>%1 kommt von selbst als Replika zurück.</translation>
    </message>
    <message>
        <source>Open connections to the leader are closed.</source>
        <translation>Offene Verbindungen zum Leader werden geschlossen.</translation>
    </message>
    <message>
        <source>The switchover runs at %1 if the cluster is healthy at that time.</source>
        <translation>Es geschieht um %1, wenn der Cluster dann gesund ist.</translation>
    </message>
    <message>
        <source>Fail over to %1</source>
        <translation>Failover zu %1</translation>
    </message>
    <message>
        <source>%1 is the leader and is healthy</source>
        <translation>%1 führt und ist gesund</translation>
    </message>
    <message>
        <source>use a switchover to change the leader without data loss</source>
        <translation>ein Switchover leistet dasselbe ohne Verlust</translation>
    </message>
    <message>
        <source>it is not a member of the cluster</source>
        <translation>es ist kein Mitglied des Clusters</translation>
    </message>
    <message>
        <source>specify a running member</source>
        <translation>ein laufendes Mitglied nennen</translation>
    </message>
    <message>
        <source>%1 is promoted even if it is behind (%2). Commits that it has not received from the old leader are lost.</source>
        <translation>%1 wird Leader, was auch immer fehlt: %2. Was der alte Leader darüber hinaus bestätigt hatte, ist verloren.</translation>
    </message>
    <message>
        <source>If the old leader is still running, shut it down first to prevent split-brain.</source>
        <translation>Falls der alte Leader noch irgendwo arbeitet, ihn zuerst ausschalten: zwei Leader liefen auseinander.</translation>
    </message>
    <message>
        <source>The old leader is rewound or reinitialized when it rejoins.</source>
        <translation>Der alte Leader wird zurückgespult oder neu aufgebaut, wenn er zurückkommt.</translation>
    </message>
    <message>
        <source>Restart PostgreSQL on %1</source>
        <translation>PostgreSQL auf %1 neu starten</translation>
    </message>
    <message>
        <source>%1 is not a member of the cluster</source>
        <translation>%1 gehört nicht zum Cluster</translation>
    </message>
    <message>
        <source>Patroni on %1 is not responding, and no other member lists it</source>
        <translation>Patroni auf %1 antwortet nicht, und kein anderes Mitglied führt es auf</translation>
    </message>
    <message>
        <source>check howdahctl status</source>
        <translation>siehe howdahctl status</translation>
    </message>
    <message>
        <source>%1 has no pending restart</source>
        <translation>%1 wartet auf keinen Neustart</translation>
    </message>
    <message>
        <source>This member is the leader, so writes stop until it has restarted. Switch over first to limit the downtime to a few seconds.</source>
        <translation>Es ist der Leader: bis er zurück ist, ruhen die Schreibzugriffe. Ein Switchover vorweg begrenzt das auf wenige Sekunden.</translation>
    </message>
    <message>
        <source>Restart %1 first. A replica stops replaying WAL until it is restarted if these settings are lower than on the leader: %2.</source>
        <translation>Zuerst %1 neu starten: eine Replika, die von %2 weniger zulässt als ihr Leader, spielt bis zu ihrem Neustart nichts mehr ein.</translation>
    </message>
    <message>
        <source> and </source>
        <translation> und </translation>
    </message>
    <message>
        <source>Only %1 restarts; there is no failover. Its clients are disconnected.</source>
        <translation>Nur %1 startet neu; es gibt keinen Failover. Lesende Verbindungen dorthin brechen ab.</translation>
    </message>
    <message>
        <source>these settings must not be lower on a replica than on the leader, %1: %2</source>
        <translation>eine Replika braucht von %2 mindestens so viel, wie ihr Leader %1 hat</translation>
    </message>
    <message>
        <source>%1 would still have a pending restart: %2</source>
        <translation>%1 würde weiter warten: %2</translation>
    </message>
    <message>
        <source>restart %1 first, then %2</source>
        <translation>zuerst %1 neu starten, dann %2</translation>
    </message>
    <message>
        <source>The replica will need another restart unless it has already replayed the WAL from the restart of %1, which lowered %2.</source>
        <translation>Es wartet auf einen weiteren, falls es bis dahin den Start von %1, der %2 gesenkt hat, nicht eingespielt hat.</translation>
    </message>
    <message>
        <source>The replica will need another restart, because %1. Restart %2 first.</source>
        <translation>Es wartet dann auf einen weiteren Neustart: %1. Zuerst %2 neu starten.</translation>
    </message>
    <message>
        <source>The restart runs at %1.</source>
        <translation>Es geschieht um %1.</translation>
    </message>
    <message>
        <source>Reload the configuration of %1</source>
        <translation>Konfiguration von %1 neu laden</translation>
    </message>
    <message>
        <source>Settings that do not require a restart take effect. Connections are not interrupted.</source>
        <translation>Einstellungen, die keinen Neustart brauchen, werden wirksam; nichts wird unterbrochen.</translation>
    </message>
    <message>
        <source>Reinitialize %1</source>
        <translation>%1 neu kopieren</translation>
    </message>
    <message>
        <source>%1 is the leader and cannot be reinitialized</source>
        <translation>%1 ist der Leader: seine Daten sind die des Clusters</translation>
    </message>
    <message>
        <source>switch over first</source>
        <translation>zuerst ein Switchover</translation>
    </message>
    <message>
        <source>the cluster has no leader to reinitialize from</source>
        <translation>es gibt keinen Leader, von dem kopiert werden könnte</translation>
    </message>
    <message>
        <source>Patroni deletes the data directory of %1 and reinitializes it from %2.</source>
        <translation>Patroni entfernt die Daten von %1 und kopiert sie neu, von %2.</translation>
    </message>
    <message>
        <source>the backup repository (or from %1 if the restore fails)</source>
        <translation>dem Backup-Repository, sonst von %1</translation>
    </message>
    <message>
        <source>Until this completes, %1 cannot serve read queries or be promoted.</source>
        <translation>Bis das fertig ist, kann %1 weder Lesende bedienen noch übernehmen.</translation>
    </message>
    <message>
        <source>Pause automatic failover for %1</source>
        <translation>Automatischen Failover von %1 pausieren</translation>
    </message>
    <message>
        <source>If %1 fails, no replica is promoted until you resume automatic failover.</source>
        <translation>Stirbt %1, übernimmt niemand, bis Sie fortsetzen.</translation>
    </message>
    <message>
        <source>cluster %1 is already paused</source>
        <translation>der Cluster %1 ist bereits pausiert</translation>
    </message>
    <message>
        <source>Resume automatic failover for %1</source>
        <translation>Automatischen Failover von %1 fortsetzen</translation>
    </message>
    <message>
        <source>Patroni resumes managing the cluster: it starts stopped members and elects a leader if there is none.</source>
        <translation>Patroni übernimmt wieder: es startet angehaltene Mitglieder und wählt einen Leader, wenn keiner da ist.</translation>
    </message>
    <message>
        <source>cluster %1 is not paused</source>
        <translation>der Cluster %1 ist nicht pausiert</translation>
    </message>
    <message>
        <source>Change the dynamic configuration of %1</source>
        <translation>Dynamische Konfiguration von %1 ändern</translation>
    </message>
    <message>
        <source>there are no changes to apply</source>
        <translation>es würde sich nichts ändern</translation>
    </message>
    <message>
        <source>Cancel the scheduled switchover of %1</source>
        <translation>Geplanten Switchover von %1 absagen</translation>
    </message>
    <message>
        <source>The leader does not change.</source>
        <translation>Der Leader bleibt.</translation>
    </message>
    <message>
        <source>Cancel the scheduled restart of %1</source>
        <translation>Geplanten Neustart von %1 absagen</translation>
    </message>
    <message>
        <source>The member keeps running.</source>
        <translation>Es läuft weiter.</translation>
    </message>
    <message>
        <source>%1 still has a pending restart</source>
        <translation>%1 wartet auf einen weiteren Neustart</translation>
    </message>
    <message>
        <source>%1 still has a pending restart: %2</source>
        <translation>%1 wartet auf einen weiteren Neustart: %2</translation>
    </message>
    <message>
        <source>About %1 must be copied (the database size at the last backup).</source>
        <translation>Zu kopieren sind etwa %1: so groß waren die Datenbanken beim letzten Backup.</translation>
    </message>
    <message>
        <source>At most %1 must be copied (the space used on the data disks of %2).</source>
        <translation>Zu kopieren sind höchstens %1: so viel ist auf den Platten der Daten von %2 belegt.</translation>
    </message>
    <message>
        <source>The amount of data to copy is unknown.</source>
        <translation>Wie viel zu kopieren ist, ist nicht bekannt.</translation>
    </message>
    <message>
        <source>At the speed of the last full backup, this takes about %1.</source>
        <translation>Im Tempo des letzten vollen Backups ist das in etwa %1 getan.</translation>
    </message>
    <message>
        <source>At %1 per second, this takes about %2.</source>
        <translation>Mit %1 je Sekunde ist das in etwa %2 getan.</translation>
    </message>
    <message>
        <source>transactions committed on the failed leader that %1 has not received</source>
        <translation>was der verlorene Leader bestätigt und %1 nicht erhalten hat</translation>
    </message>
    <message>
        <source>Rolling restart of PostgreSQL on all members</source>
        <translation>PostgreSQL auf allen Mitgliedern neu starten, eines nach dem anderen</translation>
    </message>
    <message>
        <source>Rolling restart of PostgreSQL on all replicas</source>
        <translation>PostgreSQL auf allen Replikas neu starten, eine nach der anderen</translation>
    </message>
    <message>
        <source>no member has a pending restart</source>
        <translation>niemand wartet auf einen Neustart</translation>
    </message>
    <message>
        <source>there is no member to restart</source>
        <translation>es gibt kein Mitglied, das neu zu starten wäre</translation>
    </message>
    <message>
        <source>Restart order: %1.</source>
        <translation>In dieser Reihenfolge: %1.</translation>
    </message>
    <message>
        <source>Each member is restarted after the previous one accepts connections again. The rolling restart stops at the first failure.</source>
        <translation>Das nächste beginnt, wenn das vorige wieder dient; das erste, bei dem das ausbleibt, beendet die Reihe.</translation>
    </message>
    <message>
        <source>%1 is the leader, so writes stop until it has restarted. There is no failover.</source>
        <translation>%1 ist Leader: bis zur Rückkehr wird nicht geschrieben. Niemand übernimmt inzwischen.</translation>
    </message>
    <message>
        <source>the data directory of %1</source>
        <translation>das Datenverzeichnis von %1</translation>
    </message>
    <message>
        <source>system identifier %1</source>
        <translation>System-Identifier %1</translation>
    </message>
    <message>
        <source>timeline %1, %2</source>
        <translation>Timeline %1, %2</translation>
    </message>
    <message>
        <source>%1 behind the leader</source>
        <translation>%1 hinter dem Leader</translation>
    </message>
    <message>
        <source>%1 used on its disks</source>
        <translation>%1 auf den Platten belegt</translation>
    </message>
    <message>
        <source>Patroni %1 on %2 does not support reinitializing from the leader; it always uses create_replica_methods</source>
        <translation>Patroni %1 auf %2 kopiert von dort, wo die Konfiguration es sagt</translation>
    </message>
    <message>
        <source>reinitializing from the leader requires Patroni 4.1 or later</source>
        <translation>erst seit Version 4.1 lässt es sich den Leader als Quelle vorgeben</translation>
    </message>
    <message>
        <source>Start Patroni and PostgreSQL on %1</source>
        <translation>Patroni und PostgreSQL auf %1 starten</translation>
    </message>
    <message>
        <source>Stop Patroni and PostgreSQL on %1</source>
        <translation>Patroni und PostgreSQL auf %1 anhalten</translation>
    </message>
    <message>
        <source>Start etcd on %1</source>
        <translation>etcd auf %1 starten</translation>
    </message>
    <message>
        <source>Stop etcd on %1</source>
        <translation>etcd auf %1 anhalten</translation>
    </message>
    <message>
        <source>Start HAProxy on %1</source>
        <translation>HAProxy auf %1 starten</translation>
    </message>
    <message>
        <source>Stop HAProxy on %1</source>
        <translation>HAProxy auf %1 anhalten</translation>
    </message>
    <message>
        <source>The cluster is paused, so only Patroni stops. PostgreSQL on %1 keeps running unmanaged.</source>
        <translation>Der Cluster ist pausiert: nur Patroni endet. PostgreSQL auf %1 läuft weiter, und niemand wacht darüber.</translation>
    </message>
    <message>
        <source>PostgreSQL on %1 is shut down, and its clients are disconnected.</source>
        <translation>PostgreSQL auf %1 wird heruntergefahren; Lesende verlieren ihre Verbindung.</translation>
    </message>
    <message>
        <source>Until it is started again, %1 falls behind and cannot be promoted.</source>
        <translation>Bis zum nächsten Start kann %1 nicht übernehmen und fällt zurück.</translation>
    </message>
    <message>
        <source>PostgreSQL on %1, the leader, is shut down cleanly.</source>
        <translation>PostgreSQL auf %1, dem Leader, wird sauber heruntergefahren.</translation>
    </message>
    <message>
        <source>%1 is promoted, and writes fail for a few seconds. A switchover beforehand has the same effect, but can be canceled.</source>
        <translation>%1 übernimmt; einige Sekunden lang scheitern Schreibzugriffe. Ein Switchover zuvor tut dasselbe, solange es sich noch abbrechen lässt.</translation>
    </message>
    <message>
        <source>No replica can be promoted, so writes fail until this member is started again.</source>
        <translation>Niemand kann übernehmen: bis zum nächsten Start kann nichts geschrieben werden.</translation>
    </message>
    <message>
        <source>%1 of %2 etcd members remain; quorum requires %3.</source>
        <translation>%1 von %2 Stimmen bleiben, und %3 sind nötig.</translation>
    </message>
    <message>
        <source>Without quorum, the leader becomes read-only when ttl (%1 s) expires, and failover is not possible.</source>
        <translation>Ohne Quorum nimmt der Leader nach ttl (%1 s) nichts mehr an, und niemand übernimmt.</translation>
    </message>
    <message>
        <source>Clients connected through %1 are disconnected.</source>
        <translation>Clients, die über %1 kommen, verlieren ihre Verbindung.</translation>
    </message>
    <message>
        <source>No other load balancer is running, so clients can only connect to the members directly.</source>
        <translation>Kein anderer Load-Balancer läuft: Clients erreichen die Datenbanken nur noch direkt.</translation>
    </message>
    <message>
        <source>Clients that are configured to use %1 can still connect.</source>
        <translation>%1 läuft weiter für alle, die davon wissen.</translation>
    </message>
    <message>
        <source>the project does not assign service %1 to host %2</source>
        <translation>das Projekt hat kein %1 auf %2</translation>
    </message>
    <message>
        <source>%1 is not responding</source>
        <translation>%1 antwortet nicht</translation>
    </message>
    <message>
        <source>%1 is already running on %2</source>
        <translation>%1 läuft auf %2 bereits</translation>
    </message>
    <message>
        <source>Patroni starts PostgreSQL, as a replica if another member is the leader.</source>
        <translation>PostgreSQL kommt damit zurück, als Replika, solange ein anderes Mitglied Leader ist.</translation>
    </message>
    <message>
        <source>The etcd member counts toward quorum again as soon as it has caught up.</source>
        <translation>Es stimmt wieder ab, sobald der Rückstand aufgeholt ist.</translation>
    </message>
    <message>
        <source>Clients can connect through this load balancer again.</source>
        <translation>Clients können wieder darüber kommen.</translation>
    </message>
    <message>
        <source>The service stays stopped until you start it or the host reboots.</source>
        <translation>Es bleibt aus, bis es hier gestartet wird oder der Host neu startet.</translation>
    </message>
    <message>
        <source>Every member applies the change within loop_wait seconds.</source>
        <translation>Jedes Mitglied übernimmt es innerhalb von loop_wait Sekunden.</translation>
    </message>
    <message>
        <source>Takes effect when you restart each member: %1.</source>
        <translation>Wartet auf einen Neustart jedes Mitglieds, den Sie wählen: %1.</translation>
    </message>
    <message>
        <source>Takes effect without a restart: %1.</source>
        <translation>Wirkt ohne Neustart: %1.</translation>
    </message>
    <message>
        <source>All pg_hba.conf rules are replaced. Existing connections are not affected.</source>
        <translation>Die Zugangsregeln werden als Ganzes ersetzt; wer verbunden ist, bleibt es.</translation>
    </message>
    <message>
        <source>still on timeline %1; the last commits on that timeline may not exist anywhere else</source>
        <translation>zurückgeblieben auf Timeline %1: Was dort zuletzt geschrieben wurde, gibt es vielleicht nirgends sonst</translation>
    </message>
    <message>
        <source>forcing a reinitialization from the leader requires overwriting the old data</source>
        <translation>Patroni lässt sich nur dann auf den Leader als Quelle festlegen, wenn die Kopie die alten Daten überschreibt</translation>
    </message>
    <message>
        <source>choose to overwrite the old data, or use the configured source</source>
        <translation>Lassen Sie sie überschreiben, oder lassen Sie die Konfiguration die Quelle bestimmen</translation>
    </message>
    <message>
        <source>cannot keep the old data of %1: no readable data directory was found</source>
        <translation>%1 hat keine lesbaren Daten, also ist nichts zu behalten</translation>
    </message>
    <message>
        <source>reinitialize with the option to overwrite the old data</source>
        <translation>Lassen Sie die Kopie überschreiben, was dort liegt</translation>
    </message>
    <message>
        <source>the cluster is paused, and Patroni does not initialize an empty data directory while paused</source>
        <translation>Der Cluster ist pausiert, und bis zum Fortsetzen kopiert Patroni nichts in ein leeres Verzeichnis</translation>
    </message>
    <message>
        <source>resume automatic failover first, or choose to overwrite the old data</source>
        <translation>Setzen Sie ihn zuerst fort, oder lassen Sie die Kopie die alten Daten überschreiben</translation>
    </message>
    <message>
        <source>%1 is reinitialized from %2. The old data directory is kept as %3.before-copy-&lt;time&gt; until you remove it.</source>
        <translation>Die Daten von %1 werden neu kopiert, von %2. Die alten bleiben daneben als %3.before-copy-&lt;Zeit&gt;, bis Sie sie entfernen.</translation>
    </message>
    <message>
        <source>not enough disk space on %1 to keep the old data: the new copy needs %2, and %3 is free</source>
        <translation>%1 hat keinen Platz für eine Kopie von %2 neben den alten Daten: %3 sind frei</translation>
    </message>
    <message>
        <source>free disk space, or choose to overwrite the old data</source>
        <translation>Schaffen Sie Platz, oder lassen Sie die Kopie die alten Daten überschreiben</translation>
    </message>
    <message>
        <source>%1 is already being initialized</source>
        <translation>%1 wird gerade kopiert</translation>
    </message>
    <message>
        <source>wait for the initialization to finish, or reinitialize with the option to overwrite the old data</source>
        <translation>Warten Sie das ab, oder lassen Sie eine weitere Kopie überschreiben, was dort liegt</translation>
    </message>
    <message>
        <source>etcd has split into two clusters: %1 is in a cluster with members %2, and %3 is in one with members %4</source>
        <translation>etcd ist zwei Cluster: %1 gehört zu %2 und %3 zu %4</translation>
    </message>
    <message>
        <source>stop the etcd members that should not have been restarted (systemctl stop etcd), then try again</source>
        <translation>halten Sie etcd auf den Hosts an, die nicht hätten zurückkommen sollen (systemctl stop etcd), und sehen Sie noch einmal nach</translation>
    </message>
    <message>
        <source>Re-add %1 to the etcd cluster</source>
        <translation>etcd auf %1 neu zur Stimme machen</translation>
    </message>
    <message>
        <source>Wait for etcd quorum</source>
        <translation>Warten, bis etcd arbeitet</translation>
    </message>
    <message>
        <source>it is not running</source>
        <translation>es läuft nicht</translation>
    </message>
    <message>
        <source>this host is not a member of the running etcd cluster; any etcd data it has belongs to an earlier cluster</source>
        <translation>es gehört nicht zu dem etcd, das arbeitet; seine Daten stammen von einem früheren</translation>
    </message>
    <message>
        <source>its data is missing</source>
        <translation>seine Daten sind weg</translation>
    </message>
    <message>
        <source>this etcd member has its data but is not running</source>
        <translation>es hat seine Daten und läuft nicht</translation>
    </message>
    <message>
        <source>A re-added etcd member copies all keys from the running members. Its existing data directory is renamed, not deleted.</source>
        <translation>Eine Stimme, die neu beitritt, kopiert alle Schlüssel von denen, die arbeiten; was sie an Daten hat, wird umbenannt, nicht entfernt.</translation>
    </message>
    <message>
        <source>%1 of %2 etcd members have their data, and quorum requires %3; no keys are lost</source>
        <translation>%1 von %2 Stimmen haben ihre Daten, %3 ergeben ein Quorum: kein Schlüssel ist verloren</translation>
    </message>
    <message>
        <source>Patroni does not start PostgreSQL without etcd</source>
        <translation>ohne es startet Patroni kein PostgreSQL</translation>
    </message>
    <message>
        <source>no reachable etcd member has data; the data may still exist on %1 (unreachable)</source>
        <translation>keine antwortende Stimme von etcd hat ihre Daten, %1 womöglich schon</translation>
    </message>
    <message>
        <source>bring %1 back online first; initializing etcd now would create a second etcd cluster</source>
        <translation>holen Sie zuerst %1 zurück; ein neues etcd neben dem alten wäre ein zweiter Cluster</translation>
    </message>
    <message>
        <source>no etcd member has data, so a new, empty etcd cluster is created</source>
        <translation>keine Stimme hat ihre Daten: etcd beginnt neu und leer</translation>
    </message>
    <message>
        <source>All etcd keys are lost. Patroni recreates them from the first member that starts: the system identifier from its data directory, and the settings from its saved copy of the configuration. Any scheduled switchover and the leader history are lost.</source>
        <translation>etcd hat alle Schlüssel verloren. Patroni schreibt sie neu aus dem Mitglied, das zuerst startet: den System-Identifier aus dessen Daten, die Einstellungen aus dem, was daneben liegt. Ein geplanter Switchover und die Geschichte der Leader sind weg.</translation>
    </message>
    <message>
        <source>no other etcd member may be running while %1 forms a new cluster</source>
        <translation>keine andere Stimme darf antworten, während %1 ein eigenes etcd wird</translation>
    </message>
    <message>
        <source>etcd must be stopped to copy its data</source>
        <translation>seine Daten werden im Stillstand kopiert</translation>
    </message>
    <message>
        <source>Back up the etcd data directory on %1</source>
        <translation>Die Daten von etcd auf %1 beiseite kopieren</translation>
    </message>
    <message>
        <source>allows a rollback</source>
        <translation>damit es einen Weg zurück gibt</translation>
    </message>
    <message>
        <source>Force a new single-member etcd cluster on %1</source>
        <translation>etcd auf %1 einmalig zu einem Cluster aus einem machen</translation>
    </message>
    <message>
        <source>%1 of %2 etcd members remain, and quorum requires %3; this member keeps its keys and removes the other members</source>
        <translation>%1 von %2 Stimmen sind übrig, %3 ergäben ein Quorum; es behält seine Schlüssel und vergisst die anderen</translation>
    </message>
    <message>
        <source>this member’s data belongs to the etcd cluster that lost quorum</source>
        <translation>seine Daten sind von dem etcd, das sein Quorum verloren hat</translation>
    </message>
    <message>
        <source>this etcd member has no data and will copy it from %1</source>
        <translation>seine Daten sind weg; es kopiert sie von %1</translation>
    </message>
    <message>
        <source>The etcd keys on %1 are kept: the cluster configuration, the system identifier and the leader history. Changes that the other etcd members committed after %1 lost contact with them are lost.</source>
        <translation>Die Schlüssel von %1 bleiben: die Einstellungen des Clusters, sein System-Identifier, die Geschichte der Leader. Was die anderen vereinbart haben, nachdem %1 zuletzt von ihnen gehört hat, ist verloren.</translation>
    </message>
    <message>
        <source>If you can bring %1 back online, do that instead of this recovery and check again. With %2 members running, etcd regains quorum automatically and no keys are lost.</source>
        <translation>Lässt sich %1 wieder einschalten, tun Sie lieber das und sehen noch einmal nach: mit %2 Stimmen arbeitet etcd von selbst, und nichts ist verloren.</translation>
    </message>
    <message>
        <source>Do not let %1 start unattended with the old etcd data: if enough old etcd members reach each other, a second leader can be elected (split-brain). Power on one host at a time and run the recovery again to re-add its etcd member.</source>
        <translation>%1 darf mit dem alten etcd nicht unbeaufsichtigt zurückkommen: genug alte Stimmen, die einander sehen, würden sich auf einen zweiten Leader einigen. Schalten Sie einen Host nach dem anderen ein, und starten Sie dies jeweils noch einmal: es baut diese Stimme neu auf.</translation>
    </message>
    <message>
        <source>Until another etcd member is back, %1 is a single point of failure for the cluster.</source>
        <translation>Bis eine weitere Stimme zurück ist, steht der Cluster, sobald %1 steht.</translation>
    </message>
    <message>
        <source>No etcd data is deleted. Replaced data directories are copied or renamed to *.before-recovery-*.</source>
        <translation>Von etcd wird nichts entfernt: ersetzte Daten werden kopiert oder umbenannt in ….before-recovery-….</translation>
    </message>
    <message>
        <source>data directory %1 does not exist; check that its disk is mounted</source>
        <translation>kein Datenverzeichnis %1; ist seine Platte eingehängt?</translation>
    </message>
    <message>
        <source>%1 is empty</source>
        <translation>%1 ist leer</translation>
    </message>
    <message>
        <source>%1 is not a readable PostgreSQL data directory</source>
        <translation>%1 ist nicht als Daten eines Clusters lesbar</translation>
    </message>
    <message>
        <source>at least </source>
        <translation>mindestens </translation>
    </message>
    <message>
        <source>, system identifier %1</source>
        <translation>, System-Identifier %1</translation>
    </message>
    <message>
        <source>, last checkpoint %1 UTC</source>
        <translation>, letzter Checkpoint %1 UTC</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>%1: state unknown: %2</source>
        <translation>%1: unbekannt: %2</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>ist Leader</translation>
    </message>
    <message>
        <source>Patroni and PostgreSQL are running</source>
        <translation>Patroni und PostgreSQL laufen</translation>
    </message>
    <message>
        <source>Patroni is running, PostgreSQL is stopped</source>
        <translation>Patroni läuft, PostgreSQL nicht</translation>
    </message>
    <message>
        <source>PostgreSQL is running, Patroni is stopped</source>
        <translation>PostgreSQL läuft, Patroni nicht</translation>
    </message>
    <message>
        <source>stopped, with no systemd unit for this cluster</source>
        <translation>aus, und ohne Unit dieses Clusters</translation>
    </message>
    <message>
        <source>stopped and not enabled at boot</source>
        <translation>aus, und startet nicht mit dem Host</translation>
    </message>
    <message>
        <source>etcd on %1: state unknown: %2</source>
        <translation>etcd auf %1: unbekannt: %2</translation>
    </message>
    <message>
        <source>healthy</source>
        <translation>arbeitet</translation>
    </message>
    <message>
        <source>running without quorum</source>
        <translation>läuft ohne Quorum</translation>
    </message>
    <message>
        <source>failed</source>
        <translation>ist gescheitert</translation>
    </message>
    <message>
        <source>etcd on %1: %2, %3</source>
        <translation>etcd auf %1: %2, %3</translation>
    </message>
    <message>
        <source>its data is present</source>
        <translation>hat seine Daten</translation>
    </message>
    <message>
        <source> (term %1, index %2%3)</source>
        <translation> (Term %1, Index %2%3)</translation>
    </message>
    <message>
        <source>, revision %1</source>
        <translation>, Revision %1</translation>
    </message>
    <message>
        <source>%1 has diverged: it wrote up to %2 on timeline %3, but %4 left that timeline at %5. The changes in between are not in the cluster, and are discarded when %1 is rewound and rejoins.</source>
        <translation>%1 schrieb weiter bis %2 auf Timeline %3, die %4 bei %5 verließ: was dazwischen steht, ist nicht im Cluster und wird zurückgespult, wenn %1 folgt.</translation>
    </message>
    <message>
        <source>The state of %1 is unknown, and it may have newer data than %2. If you continue without it, any changes it has after %3 are lost: it is rewound or reinitialized when it rejoins.</source>
        <translation>%1 ist unbekannt und womöglich neuer als %2. Ohne %1 fortzufahren gibt auf, was dort über %3 hinausgeht: bei der Rückkehr wird es zurückgespult oder neu aufgebaut.</translation>
    </message>
    <message>
        <source>The WAL on %1 could not be read to the end, so it may have newer data than %2. Check again, in case its disk was only slow. If you continue, any changes on %1 after %3 are lost.</source>
        <translation>Das Write-Ahead-Log von %1 ließ sich nicht bis zum Ende lesen, also ist %1 womöglich neuer als %2. Sehen Sie noch einmal nach: die Platte ist dann vielleicht schneller. Fortfahren gibt auf, was %1 über %3 hinaus hat.</translation>
    </message>
    <message>
        <source>this is the only member with readable cluster data (%1)</source>
        <translation>das einzige Mitglied, dessen Cluster-Daten lesbar waren: %1</translation>
    </message>
    <message>
        <source>this member has the same WAL position as %2 (%1); no member is further ahead</source>
        <translation>%1, so weit wie %2; kein Mitglied reicht weiter</translation>
    </message>
    <message>
        <source>this member has the newest data (%1); %2 has the next newest (%3)</source>
        <translation>am neuesten: %1; danach %2 bei %3</translation>
    </message>
    <message>
        <source>Start Patroni on %1</source>
        <translation>Patroni auf %1 starten</translation>
    </message>
    <message>
        <source>Wait for %1 to rejoin as a replica</source>
        <translation>Warten, bis %1 folgt</translation>
    </message>
    <message>
        <source>the member catches up, is rewound, or is reinitialized from the leader</source>
        <translation>es holt auf, wird zurückgespult oder kopiert die Daten des Leaders</translation>
    </message>
    <message>
        <source>Take a full backup</source>
        <translation>Ein volles Backup machen</translation>
    </message>
    <message>
        <source>%1 has no data and is disabled, as after an interrupted restore; older backups could recover it to the abandoned timeline</source>
        <translation>%1 hat keine Daten und war am Starten gehindert, wie von einer abgebrochenen Wiederherstellung: ältere Backups führen womöglich zu dem, was sie verlassen hat</translation>
    </message>
    <message>
        <source>it rejoins as a replica</source>
        <translation>es folgt dem Leader</translation>
    </message>
    <message>
        <source>this member has no data and must be initialized from the leader, so it starts only after a leader is elected</source>
        <translation>es hat keine Daten und kopiert die des Leaders; nie, bevor es einen gibt</translation>
    </message>
    <message>
        <source>Stop Patroni on %1</source>
        <translation>Patroni auf %1 anhalten</translation>
    </message>
    <message>
        <source>this member could be elected before %1, whose data is at least as recent</source>
        <translation>es könnte vor %1 gewählt werden, das neuer oder ebenso neu ist</translation>
    </message>
    <message>
        <source>Wait for %1 to become the leader</source>
        <translation>Warten, bis %1 Leader ist</translation>
    </message>
    <message>
        <source>no other member is started until a leader is elected</source>
        <translation>vorher wird niemand sonst gestartet</translation>
    </message>
    <message>
        <source>%1 is the leader; there is nothing to recover.</source>
        <translation>%1 ist Leader; es gibt nichts wieder anzufahren.</translation>
    </message>
    <message>
        <source>All required services are running, and Patroni will elect a leader automatically. Wait, then check with howdahctl status.</source>
        <translation>Alles Nötige läuft: der Cluster wählt seinen Leader selbst. Warten Sie, und sehen Sie noch einmal nach (howdahctl status).</translation>
    </message>
    <message>
        <source>The cluster has no leader; %1 has the newest data and is started first.</source>
        <translation>Der Cluster hat keinen Leader; %1 ist am neuesten und startet zuerst.</translation>
    </message>
    <message>
        <source>The cluster has no leader; %1 has the newest data that could be read and is started first.</source>
        <translation>Der Cluster hat keinen Leader; %1 ist von den lesbaren Mitgliedern am neuesten und startet zuerst.</translation>
    </message>
    <message>
        <source>%1 is the leader; the other members can be brought back online.</source>
        <translation>%1 ist Leader; die anderen lassen sich zurückholen.</translation>
    </message>
    <message>
        <source>No etcd member has data, so etcd is recreated empty; %1 has the newest PostgreSQL data and is started first.</source>
        <translation>Keine Stimme von etcd hat ihre Daten; etcd beginnt neu, und %1 ist am neuesten und startet zuerst.</translation>
    </message>
    <message>
        <source>etcd has lost quorum: %1 of %2 members remain. The etcd cluster can be rebuilt from %3.</source>
        <translation>etcd hat sein Quorum verloren: %1 von %2 Stimmen sind übrig. Es lässt sich aus %3 neu aufbauen.</translation>
    </message>
    <message>
        <source>could not read the state of any cluster member</source>
        <translation>kein Mitglied des Clusters war lesbar</translation>
    </message>
    <message>
        <source>power on the hosts, then try again</source>
        <translation>schalten Sie die Hosts ein, und sehen Sie noch einmal nach</translation>
    </message>
    <message>
        <source>the members have different system identifiers, and Howdah cannot determine which one belongs to this cluster</source>
        <translation>die Mitglieder tragen verschiedene Cluster, und nichts sagt, welcher der richtige ist</translation>
    </message>
    <message>
        <source>compare the system identifiers above, move the wrong data directory aside, then try again</source>
        <translation>vergleichen Sie oben ihre System-Identifier; benennen Sie das falsche Datenverzeichnis um, und sehen Sie noch einmal nach</translation>
    </message>
    <message>
        <source>the cluster’s data was not found on any reachable member</source>
        <translation>kein lesbares Mitglied hat die Daten des Clusters</translation>
    </message>
    <message>
        <source>mount the data disk, or bring the other members back online; starting now would initialize an empty cluster. If all data is lost, restore from backup first</source>
        <translation>hängen Sie die Platte ein, oder holen Sie die anderen Mitglieder zurück; jetzt zu starten begänne einen leeren Cluster. Sind alle Daten verloren, stellen Sie zuerst das Backup wieder her</translation>
    </message>
    <message>
        <source>the cluster is paused, so Patroni does not start or promote any member</source>
        <translation>der Cluster ist pausiert: Patroni startet und befördert niemanden</translation>
    </message>
    <message>
        <source>run howdahctl resume, then try again</source>
        <translation>setzen Sie ihn fort (howdahctl resume), und sehen Sie noch einmal nach</translation>
    </message>
    <message>
        <source>The cluster is paused, so Patroni does not promote any member automatically. Run howdahctl resume when Patroni is running again.</source>
        <translation>Der Cluster ist pausiert: Patroni befördert niemanden von selbst. Setzen Sie ihn fort (howdahctl resume), sobald Patroni wieder läuft.</translation>
    </message>
    <message>
        <source>etcd is healthy but has no keys for this cluster. Patroni recreates them from the first member that starts.</source>
        <translation>etcd arbeitet und weiß nichts von diesem Cluster. Patroni schreibt dessen Schlüssel neu aus dem Mitglied, das zuerst startet.</translation>
    </message>
    <message>
        <source>%1 will not be started, because its data belongs to another cluster (system identifier %2, expected %3).</source>
        <translation>%1 hat die Daten eines anderen Clusters (System-Identifier %2, nicht %3): es wird nicht gestartet.</translation>
    </message>
    <message>
        <source>Until etcd is available again, the cluster has no leader and PostgreSQL is read-only or stopped.</source>
        <translation>Bis etcd wieder arbeitet, gibt es keinen Leader: PostgreSQL ist nur lesbar oder aus.</translation>
    </message>
    <message>
        <source>%1 remains the leader during the recovery.</source>
        <translation>%1 bleibt derweil Leader.</translation>
    </message>
    <message>
        <source>all data stored in etcd</source>
        <translation>alles, was etcd wusste</translation>
    </message>
    <message>
        <source>etcd changes that the member on %1 has not received</source>
        <translation>was etcd wusste und seine Stimme auf %1 nicht</translation>
    </message>
    <message>
        <source>any commits that exist only on %1, whose data could not be read</source>
        <translation>was allein %1 bestätigt hat: es war nicht lesbar</translation>
    </message>
    <message>
        <source>any commits that exist only on %1, whose WAL could not be read to the end</source>
        <translation>was allein %1 bestätigt hat: sein Log war nicht bis zum Ende lesbar</translation>
    </message>
    <message>
        <source>Recover cluster %1</source>
        <translation>Cluster %1 wieder anfahren</translation>
    </message>
    <message>
        <source>%1 has no backup repository</source>
        <translation>%1 hat kein Backup-Repository</translation>
    </message>
    <message>
        <source>configure a repository in the project, then deploy</source>
        <translation>richten Sie eines im Projekt ein, und spielen Sie es aus</translation>
    </message>
    <message>
        <source>the cluster has no leader</source>
        <translation>der Cluster hat keinen Leader</translation>
    </message>
    <message>
        <source>run howdahctl recover first, so that the newest data is preserved as well</source>
        <translation>fahren Sie ihn zuerst wieder an (howdahctl recover): auch seine neuesten Daten bleiben so erhalten</translation>
    </message>
    <message>
        <source>specify a database host of the project, or omit the host</source>
        <translation>nennen Sie einen Datenbank-Host des Projekts oder keinen</translation>
    </message>
    <message>
        <source>could not inspect the data directory on %1</source>
        <translation>die Daten von %1 sind nicht zu sehen</translation>
    </message>
    <message>
        <source>every member must be available; a member that rejoined later would bring back data from before the restore</source>
        <translation>alle Mitglieder müssen da sein: eines, das später zurückkommt, brächte die verlassenen Daten mit</translation>
    </message>
    <message>
        <source>%1 is tagged nofailover and cannot become the leader after the restore</source>
        <translation>%1 trägt nofailover und würde mit den wiederhergestellten Daten nicht Leader</translation>
    </message>
    <message>
        <source>run the restore on another member</source>
        <translation>lassen Sie ein anderes Mitglied die Kopie machen</translation>
    </message>
    <message>
        <source>the cluster is paused, so stopping Patroni would leave PostgreSQL running</source>
        <translation>der Cluster ist pausiert: Patroni würde enden und PostgreSQL laufen lassen</translation>
    </message>
    <message>
        <source>run howdahctl resume first</source>
        <translation>setzen Sie ihn zuerst fort (howdahctl resume)</translation>
    </message>
    <message>
        <source>recovery target %1 is in the future</source>
        <translation>%1 kommt erst noch</translation>
    </message>
    <message>
        <source>the current time is %1</source>
        <translation>jetzt ist es %1</translation>
    </message>
    <message>
        <source>at %1, the cluster was restored to its state as of %2; changes made between those times are on timeline %3</source>
        <translation>am %1 kehrte der Cluster zu %2 zurück: was dazwischen geschrieben wurde, liegt auf Timeline %3</translation>
    </message>
    <message>
        <source>specify that timeline to recover along it (howdahctl restore --timeline %1)</source>
        <translation>nennen Sie diese Timeline, um dorthin zurückzukehren (howdahctl restore --timeline %1)</translation>
    </message>
    <message>
        <source>no backup was found in the repository</source>
        <translation>im Repository war kein Backup zu finden</translation>
    </message>
    <message>
        <source>test access to the repository with howdahctl check, or take a backup with howdahctl backup</source>
        <translation>howdahctl check sagt, ob es erreichbar ist; howdahctl backup macht eines</translation>
    </message>
    <message>
        <source>no backup is available for recovery target %1</source>
        <translation>auf %1 lässt sich nichts wiederherstellen</translation>
    </message>
    <message>
        <source>the oldest backup finished at %1; choose a later recovery target</source>
        <translation>das älteste Backup endete am %1: wählen Sie einen Zeitpunkt danach</translation>
    </message>
    <message>
        <source>%1 has %2 free</source>
        <translation>%1 hat %2</translation>
    </message>
    <message>
        <source>not enough disk space for the restored data directory, which needs %1: %2</source>
        <translation>neben den Daten ist kein Platz für eine weitere Kopie, die %1 braucht: %2</translation>
    </message>
    <message>
        <source>free space on those disks or enlarge them; the existing data directories are kept, not overwritten</source>
        <translation>was die Mitglieder haben, bleibt und wird nicht überschrieben: schaffen Sie Platz auf diesen Platten, oder vergrößern Sie sie</translation>
    </message>
    <message>
        <source>, timeline %1</source>
        <translation>, Timeline %1</translation>
    </message>
    <message>
        <source>; %1 free on its data disk</source>
        <translation>; %1 frei neben seinen Daten</translation>
    </message>
    <message>
        <source>backup %1 (%2), finished at %3, database size %4</source>
        <translation>Backup %1 (%2), beendet am %3, %4</translation>
    </message>
    <message>
        <source>The cluster stays available while %1 restores the backup and replays WAL. %2</source>
        <translation>Der Cluster arbeitet weiter, während %1 die Daten aus dem Repository kopiert und das Log einspielt. %2</translation>
    </message>
    <message>
        <source>The restored data directory is placed next to the current one on %1. Nothing else is changed.</source>
        <translation>Die Kopie bleibt neben den Daten von %1; sonst ändert sich nichts.</translation>
    </message>
    <message>
        <source>PostgreSQL is then stopped on all members until %1 becomes the leader with the restored data. Expect a few minutes of downtime.</source>
        <translation>Dann ist PostgreSQL auf allen Mitgliedern aus, bis %1 mit den wiederhergestellten Daten Leader ist: einige Minuten.</translation>
    </message>
    <message>
        <source>Writes are blocked until a replica is available, because synchronous mode is strict.</source>
        <translation>Bis dahin kann nichts geschrieben werden: der synchrone Modus ist strikt.</translation>
    </message>
    <message>
        <source>The current data directories are renamed and kept on the members until you remove them.</source>
        <translation>Was die Mitglieder jetzt haben, wird umbenannt und bleibt auf ihren Platten, bis Sie es entfernen.</translation>
    </message>
    <message>
        <source>Archive the current WAL on %1</source>
        <translation>Archivieren, was %1 bisher geschrieben hat</translation>
    </message>
    <message>
        <source>recovery can detect the recovery target only if later WAL has been archived</source>
        <translation>der Zeitpunkt wird an dem erkannt, was danach kommt</translation>
    </message>
    <message>
        <source>the restore uses a separate directory; the cluster stays available</source>
        <translation>neben seinen Daten; der Cluster arbeitet weiter</translation>
    </message>
    <message>
        <source>Archive the remaining WAL on %1</source>
        <translation>Archivieren, was %1 seitdem geschrieben hat</translation>
    </message>
    <message>
        <source>allows you to recover to the state before this restore</source>
        <translation>ein Weg zurück führt dorthin</translation>
    </message>
    <message>
        <source>the leader is stopped last; downtime starts here</source>
        <translation>zuletzt, als Leader; ab hier arbeitet der Cluster nicht</translation>
    </message>
    <message>
        <source>prevents it from being promoted</source>
        <translation>es darf nicht Leader werden</translation>
    </message>
    <message>
        <source>Rename the data directory on %1</source>
        <translation>Die Daten von %1 umbenennen</translation>
    </message>
    <message>
        <source>the directory contains changes made after the recovery target, and is kept</source>
        <translation>sie sind aus einer Zukunft, die nicht mehr kommt, und bleiben erhalten</translation>
    </message>
    <message>
        <source>Clear the last leader position from etcd</source>
        <translation>Patroni vergessen lassen, wie weit der Cluster war</translation>
    </message>
    <message>
        <source>Patroni does not promote a member that is behind that position</source>
        <translation>es ließe sonst niemanden Leader werden, der dahinter liegt</translation>
    </message>
    <message>
        <source>Swap in the restored data directory on %1</source>
        <translation>Die Kopie an die Stelle der Daten von %1 setzen</translation>
    </message>
    <message>
        <source>this is the only member with data</source>
        <translation>niemand sonst hat Daten</translation>
    </message>
    <message>
        <source>downtime ends here</source>
        <translation>der Cluster arbeitet wieder</translation>
    </message>
    <message>
        <source>the replicas are initialized from this backup; older backups could recover them to the abandoned timeline</source>
        <translation>die anderen werden daraus kopiert: ältere führen zu dem, was verlassen wurde</translation>
    </message>
    <message>
        <source>the member is reinitialized with the restored data</source>
        <translation>es kopiert die wiederhergestellten Daten</translation>
    </message>
    <message>
        <source>restores the cluster’s redundancy</source>
        <translation>dann ist der Cluster wieder vollständig</translation>
    </message>
    <message>
        <source>Restore a copy of %1 as of %2</source>
        <translation>Eine Kopie von %1 wiederherstellen, Stand %2</translation>
    </message>
    <message>
        <source>Point-in-time recovery of cluster %1 to %2</source>
        <translation>Cluster %1 auf %2 zurücksetzen</translation>
    </message>
    <message>
        <source>all changes made to %1 after %2</source>
        <translation>alles, was nach %2 in %1 geschrieben wurde</translation>
    </message>
    <message>
        <source>covers the last %1</source>
        <translation>das sind die letzten %1</translation>
    </message>
    <message>
        <source>%1 runs without a replica until a new backup is taken and %2 is reinitialized.</source>
        <translation>%1 arbeitet allein, bis ein Backup davon da ist und %2 es kopiert hat.</translation>
    </message>
    <message>
        <source>%1 runs without replicas until a new backup is taken and the other members are reinitialized.</source>
        <translation>%1 arbeitet allein, bis ein Backup davon da ist und die anderen es kopiert haben.</translation>
    </message>
    <message>
        <source>the member’s data directory must be prepared first</source>
        <translation>zuerst kommen seine Daten an die Reihe</translation>
    </message>
    <message>
        <source>Move the previous data directory back on %1</source>
        <translation>Den Daten von %1 ihren Namen zurückgeben</translation>
    </message>
    <message>
        <source>a restore was interrupted before the restored data directory replaced the previous one</source>
        <translation>eine Wiederherstellung wurde abgebrochen, bevor ihre Kopie an deren Stelle kam</translation>
    </message>
    <message>
        <source>The data directory of %1 was restored, but PostgreSQL has not been started on it yet. The cluster continues from the recovery target of that restore.</source>
        <translation>Die Daten von %1 wurden wiederhergestellt, und noch kein Server hat sie geöffnet. Der Cluster macht mit dem Zeitpunkt dieser Wiederherstellung weiter.</translation>
    </message>
    <message>
        <source>A restore was interrupted before it changed any data. The cluster continues with its previous data, and you can run the same restore again.</source>
        <translation>Eine Wiederherstellung wurde abgebrochen, bevor sie Daten verändert hat. Der Cluster macht weiter, wie er war, und dieselbe Wiederherstellung kann noch einmal verlangt werden.</translation>
    </message>
    <message>
        <source>Finish recovery of the restored data directory on %1</source>
        <translation>Das Recovery der wiederhergestellten Daten von %1 beenden</translation>
    </message>
    <message>
        <source>otherwise Patroni would replay WAL past the recovery target</source>
        <translation>Patroni würde auch einspielen, was nach ihrem Zeitpunkt geschrieben wurde</translation>
    </message>
    <message>
        <source>data directory renamed to %1 by a restore, </source>
        <translation>eine Wiederherstellung hat seine Daten in %1 umbenannt, </translation>
    </message>
    <message>
        <source>restored but not started yet, </source>
        <translation>wiederhergestellt und noch nicht geöffnet, </translation>
    </message>
    <message>
        <source>the current data directory is renamed</source>
        <translation>diese werden umbenannt</translation>
    </message>
    <message>
        <source>a restore was interrupted, and the restored data directory may be in use on %1, whose data could not be inspected</source>
        <translation>eine Wiederherstellung wurde abgebrochen, und ihre Kopie führt womöglich auf %1, dessen Daten nicht zu sehen sind</translation>
    </message>
    <message>
        <source>power on that host, mount its disk, and try again. If the host is permanently lost, restore from the repository (pgbackrest restore); the members’ previous data directories may not start, because the WAL history has moved on without them</source>
        <translation>diesen Host einschalten, seine Platte einhängen und noch einmal nachsehen. Ist er für immer verloren, die Daten aus dem Repository zurückholen (pgbackrest restore): Was die Mitglieder hatten, startet womöglich nicht, weil das Log ohne es weitergegangen ist</translation>
    </message>
    <message>
        <source>this member has the restored data directory (%1)</source>
        <translation>es hat die wiederhergestellten Daten: %1</translation>
    </message>
    <message>
        <source>The cluster has no leader; %1 has the restored data directory and is started first.</source>
        <translation>Der Cluster hat keinen Leader; %1 hat wiederhergestellte Daten und startet zuerst.</translation>
    </message>
    <message>
        <source>to any point in time</source>
        <translation>zu jedem Zeitpunkt</translation>
    </message>
    <message>
        <source>The cluster was later restored to this point. Changes made from here until %1 are on timeline %2.</source>
        <translation>Danach ging der Cluster zurück: Was bis %1 geschrieben wurde, steht auf Timeline %2.</translation>
    </message>
    <message>
        <source>WAL file %1 has not been archived.</source>
        <translation>WAL %1 ist nicht archiviert.</translation>
    </message>
    <message>
        <source>%1 is on timeline %2, which is not in the known timeline history of %3. Changes that exist only on %1 are not in the cluster, and are discarded when %1 is rewound and rejoins.</source>
        <translation>%1 ist auf Timeline %2, und keine Historie sagt, dass %3 von dort kam: was nur %1 dort geschrieben hat, ist nicht im Cluster und wird zurückgespult, wenn %1 folgt.</translation>
    </message>
    <message>
        <source>to keep these changes, copy %1 on %2 first</source>
        <translation>um es zu behalten, kopieren Sie vorher %1 von %2</translation>
    </message>
    <message>
        <source>changes written only on %1, on timeline %2</source>
        <translation>was nur %1 auf Timeline %2 geschrieben hat</translation>
    </message>
    <message>
        <source>changes written only on %1, on timeline %2 after %3</source>
        <translation>was nur %1 auf Timeline %2 nach %3 geschrieben hat</translation>
    </message>
    <message>
        <source>%1 of WAL</source>
        <translation>%1 Write-Ahead-Log</translation>
    </message>
    <message>
        <source>Writes are blocked until this replica is back, because synchronous mode is strict and there is no other replica.</source>
        <translation>Bis dahin kann nichts geschrieben werden: Der synchrone Modus ist strikt, und es gibt keine andere Replika.</translation>
    </message>
    <message>
        <source>the best replica at that time</source>
        <translation>die dann beste Replika</translation>
    </message>
    <message>
        <source>Switch over from %1</source>
        <translation>Führung von %1 abgeben</translation>
    </message>
    <message>
        <source>%1 has no replica to promote</source>
        <translation>%1 hat keine Replika, die übernehmen könnte</translation>
    </message>
    <message>
        <source>no replica of %1 can be promoted: %2</source>
        <translation>keine Replika von %1 kann übernehmen: %2</translation>
    </message>
    <message>
        <source>%1 is shut down cleanly; all committed transactions are replicated to the new leader.</source>
        <translation>%1 wird sauber angehalten; alles, was es bestätigt hat, erreicht seinen Nachfolger.</translation>
    </message>
    <message>
        <source>These logical replication slots do not move to the new leader: %1. Their consumers must be set up again. Only slots listed in postgres.slots are moved.</source>
        <translation>Logische Replikationsslots, die zurückbleiben: %1. Wer über sie liest, muss neu eingerichtet werden. Die in postgres.slots des Projekts gehen mit.</translation>
    </message>
    <message>
        <source>These members are unavailable and may have newer commits: %1. If one can be brought back soon, wait for it.</source>
        <translation>Nicht in Betrieb zu sehen und vielleicht mit späteren Zeilen: %1. Wenn eines bald zurückkommen kann, warten Sie darauf.</translation>
    </message>
    <message>
        <source>Without quorum, the leader keeps its role only while it can reach every member, and failover is not possible.</source>
        <translation>Ohne Quorum macht der Leader nur weiter, solange jedes Mitglied ihn bestätigt, und niemand übernimmt.</translation>
    </message>
    <message>
        <source>no member will be promoted automatically: %1</source>
        <translation>von selbst wird niemand übernehmen: %1</translation>
    </message>
    <message>
        <source>Compact etcd</source>
        <translation>Alte Fassungen der Schlüssel von etcd vergessen</translation>
    </message>
    <message>
        <source>etcd is out of space and rejects writes; compaction removes only old revisions of keys</source>
        <translation>etcd hat keinen Platz mehr und nimmt nichts Neues an; jeder Schlüssel bleibt, wie er ist</translation>
    </message>
    <message>
        <source>Defragment etcd on %1</source>
        <translation>etcd auf %1 defragmentieren</translation>
    </message>
    <message>
        <source>reclaims the freed space; the other etcd members stay available</source>
        <translation>es gibt den Platz zurück; die anderen dienen unterdessen</translation>
    </message>
    <message>
        <source>Disarm the etcd alarm</source>
        <translation>Den Alarm von etcd zurücknehmen</translation>
    </message>
    <message>
        <source>etcd then accepts writes again, and Patroni can elect a leader</source>
        <translation>es nimmt wieder Neues an, und Patroni kann einen Leader bestimmen</translation>
    </message>
    <message>
        <source>Patroni is running, but PostgreSQL cannot start: its port is in use by %1</source>
        <translation>Patroni läuft, und PostgreSQL kann nicht starten: %1 hat seinen Port</translation>
    </message>
    <message>
        <source>stopped and cannot start: its port is in use by %1</source>
        <translation>aus, und könnte nicht starten: %1 hat seinen Port</translation>
    </message>
    <message>
        <source>etcd is out of space and rejects writes, so no leader can be elected. Recovery can free space.</source>
        <translation>etcd hat keinen Platz mehr: Es nimmt nichts Neues an, und niemand kann Leader werden. Platz lässt sich schaffen.</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>the members cannot start because another server is using their port: %1</source>
        <translation>die Mitglieder können nicht starten, weil ein anderer Server ihren Port hat: %1</translation>
    </message>
    <message>
        <source>run howdahctl deploy. The plan identifies the conflicting server; if it is Debian’s default cluster, it is stopped and disabled at boot, and its data is kept</source>
        <translation>erneut ausrollen (howdahctl deploy): Der Plan nennt diesen Server, hält Debians eigenen an und lässt ihn nicht mehr mit dem Host starten; seine Daten bleiben</translation>
    </message>
    <message>
        <source>Takes effect in Patroni’s next HA loop: %1.</source>
        <translation>Patroni selbst richtet sich ab seinem nächsten Blick danach: %1.</translation>
    </message>
    <message>
        <source>%1 is a member of the cluster but is not in the project</source>
        <translation>%1 ist Mitglied des Clusters, steht aber nicht im Projekt</translation>
    </message>
    <message>
        <source>open the current project file, or add %1 to the project</source>
        <translation>öffnen Sie die aktuelle Projektdatei, oder fügen Sie %1 dem Projekt hinzu</translation>
    </message>
    <message>
        <source>%1 holds the leader lock but is not in the project, so its health cannot be checked</source>
        <translation>%1 hält die Leader-Sperre, steht aber nicht im Projekt; sein Zustand lässt sich daher nicht prüfen</translation>
    </message>
    <message>
        <source>%1 is not responding but holds the leader lock for up to %2 s; automatic failover is paused, so fail over or resume when the lock has expired</source>
        <translation>%1 antwortet nicht, hält aber noch bis zu %2 s die Leader-Sperre; der automatische Failover ist pausiert: Führen Sie nach Ablauf der Sperre einen Failover aus, oder beenden Sie die Pause</translation>
    </message>
    <message>
        <source>%1 is not responding but holds the leader lock; Patroni is waiting up to %2 s for the lock to expire before it elects a new leader</source>
        <translation>%1 antwortet nicht, hält aber die Leader-Sperre; Patroni wartet bis zu %2 s auf ihren Ablauf und wählt dann einen neuen Leader</translation>
    </message>
    <message>
        <source>wait for the lock to expire. If it does not, %1 is still running and renewing it: check the connection from this computer to %1</source>
        <translation>warten Sie, bis die Sperre abläuft. Läuft sie nicht ab, läuft %1 noch und erneuert sie: Prüfen Sie die Verbindung von diesem Rechner zu %1</translation>
    </message>
    <message>
        <source>%1 is not in the project and is not restarted.</source>
        <translation>%1 steht nicht im Projekt und wird nicht neu gestartet.</translation>
    </message>
    <message>
        <source>Unlogged tables are emptied. Howdah could not check whether %1 has any.</source>
        <translation>Ungeloggte Tabellen werden geleert. Howdah konnte nicht prüfen, ob %1 welche hat.</translation>
    </message>
    <message>
        <source>These unlogged tables and sequences lose their contents: %1. To keep them, run ALTER TABLE … SET LOGGED first.</source>
        <translation>Diese ungeloggten Tabellen und Sequenzen verlieren ihren Inhalt: %1. Um ihn zu behalten, führen Sie vorher ALTER TABLE … SET LOGGED aus.</translation>
    </message>
    <message>
        <source>%1 is not mounted, so the state of its data is unknown</source>
        <translation>%1 ist nicht eingehängt, daher sind die Daten unbekannt</translation>
    </message>
    <message>
        <source>it is not in the project</source>
        <translation>es steht nicht im Projekt</translation>
    </message>
    <message>
        <source>Only if the disk is permanently lost, remove its line from /etc/fstab instead. Any data that exists only on %1 is then lost.</source>
        <translation>Nur wenn die Platte endgültig verloren ist, entfernen Sie stattdessen ihre Zeile aus /etc/fstab: Damit geben Sie die Daten auf, die nur %1 hat.</translation>
    </message>
    <message>
        <source>%2 may have the newest data, but its data disk %1 is not mounted</source>
        <translation>%1 ist auf %2 nicht eingehängt, wo die neuesten Daten liegen können</translation>
    </message>
    <message>
        <source>%2: %1 is not mounted</source>
        <translation>%1 ist auf %2 nicht eingehängt</translation>
    </message>
    <message>
        <source>%1 cannot accept writes: %2 is full</source>
        <translation>%1 kann keine Schreibzugriffe annehmen: %2 ist voll</translation>
    </message>
    <message>
        <source>PostgreSQL fails to start on every member; %1 reports: %2</source>
        <translation>PostgreSQL startet auf keinem Mitglied; %1 meldet: %2</translation>
    </message>
    <message>
        <source>Fix the error on %1 first, because it has the newest data. For the full log, run howdahctl logs PROJECT %1.</source>
        <translation>Beheben Sie den Fehler, zuerst auf %1: Dort liegen die neuesten Daten. Das ganze Log zeigt howdahctl logs PROJECT %1.</translation>
    </message>
    <message>
        <source>%1 will not be started, because %2 is not mounted.</source>
        <translation>%1 wird nicht gestartet, weil %2 nicht eingehängt ist.</translation>
    </message>
    <message>
        <source>%1 is full on %2.</source>
        <translation>%1 ist auf %2 voll.</translation>
    </message>
    <message>
        <source>PostgreSQL is down on %1 after an error: %2.</source>
        <translation>PostgreSQL läuft auf %1 nach einem Fehler nicht: %2.</translation>
    </message>
    <message>
        <source>%1 is the leader, and no service needs to be started.</source>
        <translation>%1 ist der Leader, und kein Dienst muss gestartet werden.</translation>
    </message>
    <message>
        <source>Could not read the data on %1, which may be the newest. If Patroni does not elect a leader, bring %1 back online before you consider a failover.</source>
        <translation>Die Daten von %1 konnten nicht gelesen werden und sind womöglich die neuesten. Wenn Patroni keinen Leader wählt, holen Sie %1 zurück, bevor Sie einen Failover erwägen.</translation>
    </message>
    <message>
        <source>Patroni may still elect another member: see howdahctl status.</source>
        <translation>Patroni kann noch ein anderes Mitglied wählen: siehe howdahctl status.</translation>
    </message>
    <message>
        <source>Restore to %2 on %1 and verify the result</source>
        <translation>Auf %1 eine Kopie mit Stand %2 wiederherstellen und prüfen</translation>
    </message>
    <message>
        <source>Archive the new timeline on %1</source>
        <translation>Die neue Timeline von %1 archivieren</translation>
    </message>
    <message>
        <source>the repository is not changed before this step</source>
        <translation>vor diesem Schritt wird das Repository nicht geändert</translation>
    </message>
    <message>
        <source>A running backup gets %1 s to finish; after that, the switchover cancels it.</source>
        <translation>Ein laufendes Backup bekommt %1 s, um fertig zu werden; danach bricht der Switchover es ab.</translation>
    </message>
    <message>
        <source>stopped</source>
        <translation>angehalten</translation>
    </message>
</context>
<context>
    <name>howdah::Plan</name>
    <message>
        <source>cluster %1 runs under %2, which Howdah did not set up, so Howdah can only monitor and operate it</source>
        <translation>der Cluster %1 wird von %2 betrieben, das Howdah nicht eingerichtet hat: Er wird nur beobachtet und gesteuert</translation>
    </message>
    <message>
        <source>use the tool that deployed the cluster, or adopt the running cluster with howdahctl adopt HOST…</source>
        <translation>nehmen Sie das Werkzeug, das ihn angelegt hat; oder holen Sie ihn im laufenden Betrieb zu Howdah: howdahctl adopt HOST…</translation>
    </message>
    <message>
        <source>cannot create a plan: no information could be collected from %1</source>
        <translation>über %1 ist nichts bekannt, daher lässt sich nichts planen</translation>
    </message>
    <message>
        <source>make the host reachable, or remove it from the project</source>
        <translation>machen Sie den Host erreichbar, oder nehmen Sie ihn aus dem Projekt</translation>
    </message>
    <message>
        <source>HAProxy, leader</source>
        <translation>HAProxy, Leader</translation>
    </message>
    <message>
        <source>HAProxy, replicas</source>
        <translation>HAProxy, Replikas</translation>
    </message>
    <message>
        <source>could not read file %2 in %1 (packages.folder): %3</source>
        <translation>%1, genannt in packages.folder, enthält eine Datei, die nicht lesbar ist, %2: %3</translation>
    </message>
    <message>
        <source>give your account read access to the file</source>
        <translation>geben Sie Ihrem Konto das Recht, sie zu lesen</translation>
    </message>
    <message>
        <source>%1 (packages.folder) contains no packages</source>
        <translation>%1, genannt in packages.folder, enthält keine Pakete</translation>
    </message>
    <message>
        <source>put the .deb or .rpm files of all packages and their dependencies in that folder</source>
        <translation>legen Sie die .deb- oder .rpm-Dateien aller Pakete dort ab, samt ihren Abhängigkeiten</translation>
    </message>
    <message>
        <source>%1 (packages.folder) contains RPM files but no repository metadata</source>
        <translation>%1, genannt in packages.folder, enthält RPM-Pakete ohne Index</translation>
    </message>
    <message>
        <source>create the metadata on a host with dnf: createrepo_c %1</source>
        <translation>erzeugen Sie ihn auf einem Host mit dnf: createrepo_c %1</translation>
    </message>
    <message>
        <source>could not read file %1 (%2): %3</source>
        <translation>%1, genannt in %2, ist nicht lesbar: %3</translation>
    </message>
    <message>
        <source>correct the path in %1, or put the file at that path</source>
        <translation>berichtigen Sie %1, oder legen Sie die Datei dort ab</translation>
    </message>
    <message>
        <source>%1 would run PostgreSQL %2, but %3 would run PostgreSQL %4; all members must run the same version</source>
        <translation>auf %1 liefe PostgreSQL %2, auf %3 aber PostgreSQL %4; die Mitglieder eines Clusters brauchen dieselbe Version</translation>
    </message>
    <message>
        <source>use the same OS release on all members, or set packages.source to pgdg and set postgres.version</source>
        <translation>nehmen Sie Hosts mit demselben Release, oder setzen Sie packages.source auf pgdg und geben Sie postgres.version an</translation>
    </message>
    <message>
        <source>%1 has %2 and %3 has %4, which sort locale %5 differently; after a switchover, index scans could miss existing rows</source>
        <translation>%1 hat %2 und %3 hat %4, die Texte in %5 verschieden sortieren: Nach einem Switchover fänden Indizes vorhandene Zeilen nicht</translation>
    </message>
    <message>
        <source>use the same OS release on all members; for a new cluster, you can set postgres.locale to C.UTF-8 instead</source>
        <translation>nehmen Sie Hosts mit demselben Release; für einen neuen Cluster geht auch postgres.locale: C.UTF-8</translation>
    </message>
    <message>
        <source>restricts logins of the superuser postgres to the members, and rejects them from client networks and through load balancers</source>
        <translation>erlaubt dem Superuser postgres die Anmeldung nur noch von den Mitgliedern aus, nicht mehr aus Client-Netzen und über Load-Balancer</translation>
    </message>
    <message>
        <source>to allow an exception, add a rule to postgres.hba in the project: hostssl all postgres ADDRESS/32 scram-sha-256</source>
        <translation>für eine Ausnahme ergänzen Sie postgres.hba im Projekt um eine Zeile: hostssl all postgres ADRESSE/32 scram-sha-256</translation>
    </message>
    <message>
        <source>removes a rule from pg_hba.conf: %1</source>
        <translation>entfernt eine Zeile aus pg_hba.conf: %1</translation>
    </message>
    <message>
        <source>to keep the rule, add it to postgres.hba in the project</source>
        <translation>soll sie bleiben, nehmen Sie sie im Projekt in postgres.hba auf</translation>
    </message>
    <message>
        <source>Create missing Patroni roles</source>
        <translation>Dafür sorgen, dass es Patronis Rollen gibt</translation>
    </message>
    <message>
        <source>Finish the interrupted bootstrap</source>
        <translation>Unterbrochenes Anlegen beenden</translation>
    </message>
    <message>
        <source>Create role %1, which Patroni failed to create</source>
        <translation>Rolle %1 anlegen, was Patroni nicht konnte</translation>
    </message>
    <message>
        <source>Create role %1 if Patroni failed to create it</source>
        <translation>Rolle %1 anlegen, falls Patroni es nicht konnte</translation>
    </message>
    <message>
        <source>Create databases and extensions if this member is the leader</source>
        <translation>Datenbanken und Erweiterungen anlegen, wenn dieses Mitglied führt</translation>
    </message>
    <message>
        <source>Create databases and extensions</source>
        <translation>Datenbanken und Erweiterungen anlegen</translation>
    </message>
    <message>
        <source>Create role %1</source>
        <translation>Rolle %1 anlegen</translation>
    </message>
    <message>
        <source>Create database %1</source>
        <translation>Datenbank %1 anlegen</translation>
    </message>
    <message>
        <source>Create database %1 with %2</source>
        <translation>Datenbank %1 mit %2 anlegen</translation>
    </message>
    <message>
        <source>nothing is mounted at %1 on %2</source>
        <translation>unter %1 ist auf %2 nichts eingehängt</translation>
    </message>
    <message>
        <source>mount a file system there, set disks.mode to format and specify a blank device, or set disks.mode to none</source>
        <translation>hängen Sie dort etwas ein; oder setzen Sie disks.mode auf format und nennen Sie ein leeres Gerät; oder setzen Sie es auf none</translation>
    </message>
    <message>
        <source>Prepare disks</source>
        <translation>Platten vorbereiten</translation>
    </message>
    <message>
        <source>%1 and %2 on %3 are both assigned to device %4</source>
        <translation>%1 und %2 sollen auf %3 auf demselben Gerät %4 liegen</translation>
    </message>
    <message>
        <source>specify a different device for one of the mount points</source>
        <translation>nennen Sie für eines von beiden ein anderes Gerät</translation>
    </message>
    <message>
        <source>Set the dynamic configuration in the DCS</source>
        <translation>Dynamische Konfiguration im DCS setzen</translation>
    </message>
    <message>
        <source>dynamic configuration of %1</source>
        <translation>dynamische Konfiguration von %1</translation>
    </message>
    <message>
        <source>Set PostgreSQL parameters and access rules</source>
        <translation>Parameter und Zugriffsregeln von PostgreSQL setzen</translation>
    </message>
    <message>
        <source>Set the dynamic configuration</source>
        <translation>Dynamische Konfiguration setzen</translation>
    </message>
    <message>
        <source>%1 of %2 etcd members have lost their data, but the members of cluster %3 still have their PostgreSQL data</source>
        <translation>%1 von %2 Stimmen in etcd haben ihre Daten verloren, die Mitglieder des Clusters %3 haben ihre noch</translation>
    </message>
    <message>
        <source>run howdahctl recover instead (desktop app: Cluster &gt; Recover), which rebuilds etcd and starts the most advanced member first</source>
        <translation>lassen Sie den Cluster stattdessen wieder anlaufen (howdahctl recover; im Fenster Wiederanlauf im Menü Cluster): Das legt etcd neu an und startet das Mitglied mit den neuesten Daten zuerst</translation>
    </message>
    <message>
        <source>etcd is out of space (NOSPACE alarm) and rejects writes</source>
        <translation>etcd hat keinen Platz mehr (Alarm NOSPACE) und nimmt keine Schreibzugriffe an</translation>
    </message>
    <message>
        <source>free space in etcd first with howdahctl recover (desktop app: Cluster &gt; Recover)</source>
        <translation>schaffen Sie dort zuerst Platz (howdahctl recover; im Fenster Wiederanlauf im Menü Cluster)</translation>
    </message>
    <message>
        <source>the other etcd members reach %1 at %2, but the project specifies %3</source>
        <translation>die übrigen Stimmen in etcd erreichen %1 unter %2, das Projekt verlangt aber %3</translation>
    </message>
    <message>
        <source>etcd on %1 uses TLS, but the project disables TLS</source>
        <translation>etcd auf %1 läuft mit TLS, das Projekt verlangt es aber ohne</translation>
    </message>
    <message>
        <source>etcd on %1 does not use TLS, but the project enables TLS</source>
        <translation>etcd auf %1 läuft ohne TLS, das Projekt verlangt es aber mit</translation>
    </message>
    <message>
        <source>remove &quot;tls: false&quot; from the project&apos;s security section: TLS cannot be disabled on a deployed cluster</source>
        <translation>entfernen Sie „tls: false“ aus dem Abschnitt security des Projekts: Ein Cluster, der TLS einmal hat, behält es</translation>
    </message>
    <message>
        <source>add &quot;security: {tls: false}&quot; to the project: TLS cannot be enabled on a cluster that was deployed without it</source>
        <translation>schreiben Sie „security: {tls: false}“ ins Projekt: Ein Cluster, der ohne TLS ausgerollt wurde, bleibt ohne</translation>
    </message>
    <message>
        <source>%1 trusts a different CA than the one in this project&apos;s secrets</source>
        <translation>%1 vertraut einer anderen CA als der in den Geheimnissen dieses Projekts</translation>
    </message>
    <message>
        <source>deploy with the cluster&apos;s original secrets (%1 and %2): with a new CA, the members would no longer trust each other</source>
        <translation>rollen Sie mit den Geheimnissen aus, mit denen der Cluster angelegt wurde (%1 und %2): Mit einer neuen CA würden seine Mitglieder einander nicht mehr vertrauen</translation>
    </message>
    <message>
        <source>etcd is already running on %1 with a configuration that does not belong to cluster %2</source>
        <translation>auf %1 läuft schon ein etcd, dessen Einstellungen nicht zum Cluster %2 gehören</translation>
    </message>
    <message>
        <source>assign the etcd role to other hosts, or stop that etcd and move %1 aside; to run both, set etcd.own_service and different ports</source>
        <translation>geben Sie die Rolle etcd anderen Hosts, oder halten Sie dieses etcd an und legen Sie %1 beiseite; sollen beide nebeneinander laufen, setzen Sie etcd.own_service und andere Ports</translation>
    </message>
    <message>
        <source>the operating system of %2 (%1) provides etcd %3, which Patroni cannot use</source>
        <translation>%1 auf %2 hat etcd %3, mit dem Patroni nicht arbeiten kann</translation>
    </message>
    <message>
        <source>assign the etcd role to hosts with a newer OS release, or set packages.source to custom with a repository that provides etcd 3.4 or later</source>
        <translation>geben Sie die Rolle etcd Hosts mit einem neueren Release, oder setzen Sie packages.source auf custom, mit einem Repository, das etcd 3.4 oder neuer hat</translation>
    </message>
    <message>
        <source>%1 on %2 contains etcd data that Howdah did not create</source>
        <translation>%1 auf %2 enthält die Daten eines etcd, das Howdah dort nicht eingerichtet hat</translation>
    </message>
    <message>
        <source>if etcd.own_service was changed, revert the change. Otherwise, if no cluster needs the data, move it aside: mv %1 %1.old</source>
        <translation>wurde etcd.own_service geändert? Dann setzen Sie es zurück. Sonst legen Sie das Verzeichnis beiseite, wenn kein Cluster es mehr braucht: mv %1 %1.old</translation>
    </message>
    <message>
        <source>if no cluster needs the data, move it aside: mv %1 %1.old</source>
        <translation>legen Sie das Verzeichnis beiseite, wenn kein Cluster es mehr braucht: mv %1 %1.old</translation>
    </message>
    <message>
        <source>etcd on %1 cannot listen on %2: etcd requires an IP address, not a host name</source>
        <translation>etcd auf %1 kann nicht an %2 lauschen: Es nimmt Adressen, keine Namen</translation>
    </message>
    <message>
        <source>set cluster_address of %1 to the host&apos;s IP address</source>
        <translation>setzen Sie cluster_address von %1 auf die Adresse des Hosts</translation>
    </message>
    <message>
        <source>set cluster_address of %1 to one of the host&apos;s IP addresses (%2)</source>
        <translation>setzen Sie cluster_address von %1 auf die Adresse des Hosts (er hat %2)</translation>
    </message>
    <message>
        <source>Configure and start etcd</source>
        <translation>etcd einrichten und starten</translation>
    </message>
    <message>
        <source>Wait for etcd quorum</source>
        <translation>Auf das Quorum von etcd warten</translation>
    </message>
    <message>
        <source>Wait until etcd on %1 is healthy and has quorum</source>
        <translation>Warten, bis etcd auf %1 mit Quorum arbeitet</translation>
    </message>
    <message>
        <source>Remove etcd members</source>
        <translation>Voter aus der Liste von etcd nehmen</translation>
    </message>
    <message>
        <source>Remove %1 from the etcd cluster</source>
        <translation>%1 aus der Mitgliederliste von etcd nehmen</translation>
    </message>
    <message>
        <source>Promote the new etcd member</source>
        <translation>Dem neuen Voter seine Stimme geben</translation>
    </message>
    <message>
        <source>Promote etcd learner %1 to a voting member when it has caught up</source>
        <translation>%1 seine Stimme in etcd geben, sobald es aufgeholt hat</translation>
    </message>
    <message>
        <source>Add an etcd member</source>
        <translation>Einen Voter in etcd aufnehmen</translation>
    </message>
    <message>
        <source>Add %1 to etcd as a learner (non-voting member)</source>
        <translation>%1 ohne Stimme in die Mitgliederliste von etcd aufnehmen</translation>
    </message>
    <message>
        <source>Stop etcd</source>
        <translation>etcd anhalten</translation>
    </message>
    <message>
        <source>this host has no etcd role in the project</source>
        <translation>das Projekt hat hier keine Stimme in etcd</translation>
    </message>
    <message>
        <source>%1 would rejoin etcd as a new member, but %2, where its etcd data is stored, is not mounted</source>
        <translation>%1 würde etcd neu beitreten, und %2, wohin seine Daten gehören, ist dort nicht eingehängt</translation>
    </message>
    <message>
        <source>mount the file system, which may still contain the data, or remove it from /etc/fstab</source>
        <translation>hängen Sie es ein, denn die Daten liegen vielleicht darauf; oder nehmen Sie es aus /etc/fstab</translation>
    </message>
    <message>
        <source>etcd on %1 is running, but is not a member of the etcd cluster on %2</source>
        <translation>etcd auf %1 arbeitet, ist aber kein Mitglied des etcd auf %2</translation>
    </message>
    <message>
        <source>find out which etcd cluster Patroni uses, and stop the other one</source>
        <translation>finden Sie heraus, welches von beiden der Cluster nutzt, und halten Sie das andere an</translation>
    </message>
    <message>
        <source>%1 of %2 etcd members would be replaced at once, but etcd can lose only %3 without losing quorum</source>
        <translation>%1 von %2 Stimmen in etcd würden auf einmal ersetzt, entbehren kann es aber nur %3</translation>
    </message>
    <message>
        <source>replace fewer members at a time (this deployment would add %1): give the etcd role back to some of the old hosts, deploy, then replace the rest</source>
        <translation>ersetzen Sie weniger auf einmal (neu kämen: %1): Geben Sie einigen ihre Rolle zurück, rollen Sie aus, und fahren Sie mit den nächsten fort</translation>
    </message>
    <message>
        <source>Join the running etcd cluster</source>
        <translation>Dem laufenden etcd beitreten</translation>
    </message>
    <message>
        <source>Open firewall ports</source>
        <translation>Firewall für den Cluster öffnen</translation>
    </message>
    <message>
        <source>Configure and start HAProxy</source>
        <translation>HAProxy einrichten und starten</translation>
    </message>
    <message>
        <source>%1 on %2 contains a configuration that Howdah did not create</source>
        <translation>%1 auf %2 dient etwas, das Howdah nicht eingerichtet hat</translation>
    </message>
    <message>
        <source>assign the haproxy role to another host, or move that file aside</source>
        <translation>geben Sie die Rolle haproxy einem anderen Host, oder legen Sie diese Datei beiseite</translation>
    </message>
    <message>
        <source>Allow HAProxy to use the cluster&apos;s ports (SELinux stays enabled)</source>
        <translation>HAProxy die Ports des Clusters erlauben (SELinux bleibt an)</translation>
    </message>
    <message>
        <source>Disable the dnf module postgresql, which hides packages from other repositories</source>
        <translation>Das Modul postgresql abschalten, das die Pakete anderer Quellen verdeckt</translation>
    </message>
    <message>
        <source>Enable the developer repository (CRB), which the extensions require</source>
        <translation>Das Repository mit den Entwicklerbibliotheken einschalten, die Erweiterungen brauchen</translation>
    </message>
    <message>
        <source>Restart PostgreSQL on its new address</source>
        <translation>PostgreSQL für die neue Adresse neu starten</translation>
    </message>
    <message>
        <source>Listen on %1</source>
        <translation>Verbindungen unter %1 annehmen</translation>
    </message>
    <message>
        <source>Restart PostgreSQL to load new libraries</source>
        <translation>PostgreSQL für neue Bibliotheken neu starten</translation>
    </message>
    <message>
        <source>Load %1</source>
        <translation>%1 laden</translation>
    </message>
    <message>
        <source>Generate the locale %1</source>
        <translation>Locale %1 erzeugen</translation>
    </message>
    <message>
        <source>cluster %1 is running on %2, but its data directory is not %3</source>
        <translation>der Cluster %1 läuft auf %2, seine Daten liegen aber nicht in %3</translation>
    </message>
    <message>
        <source>set postgres.data_parent to %1</source>
        <translation>setzen Sie postgres.data_parent auf %1</translation>
    </message>
    <message>
        <source>set postgres.data_parent to the parent of the data directory; see Patroni&apos;s configuration file on %1</source>
        <translation>setzen Sie postgres.data_parent auf das Verzeichnis über den Daten; Patronis Datei auf %1 nennt es</translation>
    </message>
    <message>
        <source>the data directory is %1, which Howdah did not create: Howdah can monitor and operate this cluster, but cannot deploy to it</source>
        <translation>sie liegen in %1, das Howdah nicht angelegt hat: Es kann diesen Cluster beobachten und steuern, aber nicht darauf ausrollen</translation>
    </message>
    <message>
        <source>%1, and %2</source>
        <translation>%1, und %2</translation>
    </message>
    <message>
        <source>remove the old cluster from etcd (run pc remove %1 on %2)</source>
        <translation>lassen Sie Patroni den alten Cluster vergessen: pc remove %1 auf %2</translation>
    </message>
    <message>
        <source>the cluster is still registered in etcd (system identifier %1, reported by %2)</source>
        <translation>etcd kennt ihn noch (System-Identifier %1, gesehen von %2 aus)</translation>
    </message>
    <message>
        <source>the repository contains backups of the cluster (reported by %1)</source>
        <translation>das Repository hat seine Backups (gesehen von %1 aus)</translation>
    </message>
    <message>
        <source>set a different backup.path to keep the old backups</source>
        <translation>setzen Sie einen anderen backup.path, damit die alten Backups bleiben</translation>
    </message>
    <message>
        <source>if the data still exists, put it back in %1 (check for an unmounted disk or a moved directory). Otherwise set backup.start_from_backup to restore the latest backup. To start with an empty cluster instead, %2</source>
        <translation>bringen Sie die Daten nach %1 zurück, wenn es sie noch gibt: Ist eine Platte nicht eingehängt, oder wurde das Verzeichnis beiseitegelegt? Sonst setzen Sie backup.start_from_backup: Dann wird das neueste Backup zurückgeholt. Um stattdessen mit einem leeren Cluster zu beginnen, %2</translation>
    </message>
    <message>
        <source>if the data still exists, put it back in %1 (check for an unmounted disk or a moved directory). To start with an empty cluster instead, %2</source>
        <translation>bringen Sie die Daten nach %1 zurück, wenn es sie noch gibt: Ist eine Platte nicht eingehängt, oder wurde das Verzeichnis beiseitegelegt? Um stattdessen mit einem leeren Cluster zu beginnen, %2</translation>
    </message>
    <message>
        <source>no member has a data directory for cluster %1, but %2</source>
        <translation>kein Mitglied hat Daten des Clusters %1, aber %2</translation>
    </message>
    <message>
        <source>before the latest backup can be restored, %1</source>
        <translation>bevor das neueste Backup zurückgeholt werden kann, %1</translation>
    </message>
    <message>
        <source>removes the tag %1 (%2) from %3</source>
        <translation>nimmt %3 das Tag %1 (%2)</translation>
    </message>
    <message>
        <source>to keep the tag, add it to host %1 in the project: tags: {%2: %3}</source>
        <translation>soll es bleiben, schreiben Sie es im Projekt unter %1: tags: {%2: %3}</translation>
    </message>
    <message>
        <source>Wait until etcd is healthy again</source>
        <translation>Warten, bis etcd dort wieder arbeitet</translation>
    </message>
    <message>
        <source>Wait until PostgreSQL is running again</source>
        <translation>Warten, bis PostgreSQL dort wieder läuft</translation>
    </message>
    <message>
        <source>Upgrade the operating system</source>
        <translation>Betriebssystem aktualisieren</translation>
    </message>
    <message>
        <source>Reboot if the upgrade requires it</source>
        <translation>Neu starten, falls die Aktualisierung es verlangt</translation>
    </message>
    <message>
        <source>Reboot if required</source>
        <translation>Neu starten, aber nur, wenn es dann nötig ist</translation>
    </message>
    <message>
        <source>the whole host</source>
        <translation>der ganze Host</translation>
    </message>
    <message>
        <source>Synchronize the clock</source>
        <translation>Uhr synchronisieren</translation>
    </message>
    <message>
        <source>etcd is down on %1, and the upgrade would stop another of its %2 members: etcd would lose quorum and the cluster would stop accepting writes</source>
        <translation>etcd arbeitet auf %1 nicht, und die Aktualisierung nähme ihm eine weitere seiner %2 Stimmen: Der Cluster stünde still</translation>
    </message>
    <message>
        <source>first deploy with os.upgrade: false to start etcd, then upgrade</source>
        <translation>rollen Sie zuerst mit os.upgrade: false aus, was etcd startet, und aktualisieren Sie dann</translation>
    </message>
    <message>
        <source>%1 is running on port %2 of %3 and starts at boot</source>
        <translation>%1 läuft auf %3 an Port %2 und startet mit dem Host</translation>
    </message>
    <message>
        <source>%1 is running on port %2 of %3</source>
        <translation>%1 läuft auf %3 an Port %2</translation>
    </message>
    <message>
        <source>if that server is no longer needed, allow the deployment to stop and disable it (its data is kept): postgres: {stop_other_servers: [{host: %1, cluster: %2}]}</source>
        <translation>wenn ihn dort niemand mehr braucht, lassen Sie den Rollout diesen Server anhalten und seinen Start abschalten; seine Daten bleiben: postgres: {stop_other_servers: [{host: %1, cluster: %2}]}</translation>
    </message>
    <message>
        <source>if that server is no longer needed, allow the deployment to stop and disable it (its data is kept): postgres: {stop_other_servers: [{host: %1, cluster: %2}]}; or set postgres.port to a different port</source>
        <translation>wenn ihn dort niemand mehr braucht, lassen Sie den Rollout diesen Server anhalten und seinen Start abschalten; seine Daten bleiben: postgres: {stop_other_servers: [{host: %1, cluster: %2}]}; oder setzen Sie postgres.port auf einen anderen Port</translation>
    </message>
    <message>
        <source>Reload systemd to disable the server at boot</source>
        <translation>systemd mitteilen, dass es ihn nicht mehr starten soll</translation>
    </message>
    <message>
        <source>another process is already listening on port %1 of %2</source>
        <translation>auf %2 lauscht schon etwas an Port %1</translation>
    </message>
    <message>
        <source>%1 is already listening on port %2 of %3</source>
        <translation>auf %3 lauscht schon %1 an Port %2</translation>
    </message>
    <message>
        <source>stop and disable that server (systemctl disable --now, if it is a service)</source>
        <translation>halten Sie diesen Server an und schalten Sie seinen Start ab (systemctl disable --now, wenn er ein Dienst ist)</translation>
    </message>
    <message>
        <source>stop and disable that server (systemctl disable --now, if it is a service), or set postgres.port to a different port</source>
        <translation>halten Sie diesen Server an und schalten Sie seinen Start ab (systemctl disable --now, wenn er ein Dienst ist), oder setzen Sie postgres.port auf einen anderen Port</translation>
    </message>
    <message>
        <source>Free the PostgreSQL port</source>
        <translation>Andere Server vom Port von PostgreSQL fernhalten</translation>
    </message>
    <message>
        <source>run howdahctl update every month to apply these updates as a rolling update</source>
        <translation>das übernimmt howdahctl update, Host für Host: Führen Sie es jeden Monat aus</translation>
    </message>
    <message>
        <source>prevents needrestart from restarting the cluster&apos;s services</source>
        <translation>hindert needrestart daran, die Dienste des Clusters neu zu starten</translation>
    </message>
    <message>
        <source>prevents unattended-upgrades from updating the cluster&apos;s packages</source>
        <translation>hindert unattended-upgrades daran, die Pakete des Clusters zu aktualisieren</translation>
    </message>
    <message>
        <source>prevents dnf-automatic from updating the cluster&apos;s packages</source>
        <translation>hindert dnf-automatic daran, die Pakete des Clusters zu aktualisieren</translation>
    </message>
    <message>
        <source>Reset ALTER SYSTEM overrides</source>
        <translation>Zurücknehmen, was ALTER SYSTEM gesetzt hat</translation>
    </message>
    <message>
        <source>Reset %1, which is overridden to %2 on %3 (cluster value: %4)</source>
        <translation>%1 zurücksetzen, das nur auf %3 den Wert %2 hat; im Cluster gilt %4</translation>
    </message>
    <message>
        <source>Link the vendor&apos;s %1 into /usr/bin</source>
        <translation>%1 des Anbieters in /usr/bin auffindbar machen</translation>
    </message>
    <message>
        <source>Install packages</source>
        <translation>Pakete installieren</translation>
    </message>
    <message>
        <source>the password of role %1 contains non-ASCII characters, which Patroni cannot set</source>
        <translation>das Passwort der Rolle %1 enthält Zeichen außerhalb von ASCII, die Patroni nicht setzen kann</translation>
    </message>
    <message>
        <source>store a different password as &quot;%1&quot; in the secrets, or remove that entry to have one generated</source>
        <translation>schreiben Sie für „%1“ ein anderes in die Geheimnisse, oder entfernen Sie es, dann wird eines erzeugt</translation>
    </message>
    <message>
        <source>Set role passwords</source>
        <translation>Passwörter der Rollen setzen</translation>
    </message>
    <message>
        <source>Rehash the password of role %1 (the password does not change)</source>
        <translation>Passwort der Rolle %1 neu speichern; es bleibt dasselbe</translation>
    </message>
    <message>
        <source>Set the password of role %1 from the secrets</source>
        <translation>Der Rolle %1 das Passwort geben, das in den Geheimnissen steht</translation>
    </message>
    <message>
        <source>%1 on %2 already contains a PostgreSQL %3 cluster (system identifier %4, last checkpoint %5) that Howdah did not create</source>
        <translation>%1 auf %2 enthält schon einen Cluster von PostgreSQL %3 (System-Identifier %4, letzter Checkpoint %5), den Howdah nicht angelegt hat</translation>
    </message>
    <message>
        <source>move the directory aside (mv %1 %1.old), or choose a different postgres.data_parent or cluster name</source>
        <translation>legen Sie das Verzeichnis beiseite (mv %1 %1.old), oder wählen Sie ein anderes postgres.data_parent oder einen anderen Clusternamen</translation>
    </message>
    <message>
        <source>%1 on %2 is not empty, but is not a complete PostgreSQL data directory</source>
        <translation>%1 auf %2 ist nicht leer und enthält keinen vollständigen PostgreSQL-Cluster</translation>
    </message>
    <message>
        <source>inspect the directory, then move it aside: mv %1 %1.old</source>
        <translation>sehen Sie sich das Verzeichnis an und legen Sie es beiseite: mv %1 %1.old</translation>
    </message>
    <message>
        <source>%1 on %2 is a PostgreSQL %3 data directory, but the project specifies version %4</source>
        <translation>%1 auf %2 gehört zu PostgreSQL %3, das Projekt verlangt aber %4</translation>
    </message>
    <message>
        <source>set postgres.version to %1; a deployment does not perform major upgrades</source>
        <translation>setzen Sie postgres.version auf %1; ein Upgrade ist eine eigene Aufgabe</translation>
    </message>
    <message>
        <source>%1 and %2 contain different clusters: system identifiers %3 and %4</source>
        <translation>%1 und %2 enthalten verschiedene Cluster: System-Identifier %3 und %4</translation>
    </message>
    <message>
        <source>decide which cluster to keep, and move %1 aside on the other host</source>
        <translation>entscheiden Sie, welcher der richtige ist, und legen Sie beim anderen %1 beiseite</translation>
    </message>
    <message>
        <source>makes PostgreSQL on %1 listen on %2 after its next restart</source>
        <translation>lässt PostgreSQL auf %1 ab dem nächsten Neustart an %2 lauschen</translation>
    </message>
    <message>
        <source>run a rolling restart afterward, in Monitor or with howdahctl restart --role any PROJECT</source>
        <translation>starten Sie danach die Mitglieder nacheinander neu: in Monitor oder mit howdahctl restart --role any PROJEKT</translation>
    </message>
    <message>
        <source>restricts write requests to Patroni&apos;s REST API on %1 to the members; read access is unchanged</source>
        <translation>erlaubt nur noch den Mitgliedern, den Cluster über Patronis REST-API auf %1 zu ändern; lesen darf dort weiterhin jeder</translation>
    </message>
    <message>
        <source>external tools that run switchovers or restarts must run on a member or use howdahctl</source>
        <translation>was von anderswo Switchover oder Neustarts auslöst, muss das auf einem Mitglied oder mit howdahctl tun</translation>
    </message>
    <message>
        <source>sets failover_priority on %1, which Patroni %2 does not support</source>
        <translation>setzt für %1 failover_priority, das Patroni %2 nicht kennt</translation>
    </message>
    <message>
        <source>failover_priority requires Patroni 3.2 or later; older versions use only nofailover to exclude candidates</source>
        <translation>dafür braucht es Patroni 3.2; bis dahin entscheidet allein nofailover, wer führen darf</translation>
    </message>
    <message>
        <source>Configure Patroni</source>
        <translation>Patroni einrichten</translation>
    </message>
    <message>
        <source>Start Patroni</source>
        <translation>Patroni starten</translation>
    </message>
    <message>
        <source>Start Patroni as leader</source>
        <translation>Patroni als Leader starten</translation>
    </message>
    <message>
        <source>Start Patroni as replica</source>
        <translation>Patroni als Replika starten</translation>
    </message>
    <message>
        <source>Wait until PostgreSQL is initialized and is the leader</source>
        <translation>Warten, bis PostgreSQL initialisiert ist und führt</translation>
    </message>
    <message>
        <source>Wait until PostgreSQL is running and the cluster has a leader</source>
        <translation>Warten, bis PostgreSQL läuft und jemand führt</translation>
    </message>
    <message>
        <source>Wait until PostgreSQL is running</source>
        <translation>Warten, bis PostgreSQL läuft</translation>
    </message>
    <message>
        <source>Write the Patroni configuration</source>
        <translation>Konfiguration von Patroni ablegen</translation>
    </message>
    <message>
        <source>Create an empty %1 for Patroni</source>
        <translation>%1 anlegen, das Patroni füllt</translation>
    </message>
    <message>
        <source>%1 on %2 contains stanzas of another server: %3</source>
        <translation>%1 auf %2 gehört zu den Backups eines anderen Servers: %3</translation>
    </message>
    <message>
        <source>use another host, or move the file aside if no server needs it; keep it, because it may contain the only copy of the backup passphrase</source>
        <translation>nehmen Sie einen anderen Host, oder legen Sie die Datei beiseite, wenn kein Server sie mehr braucht: Sie enthält vielleicht die einzige Kopie der Passphrase dieser Backups</translation>
    </message>
    <message>
        <source>Create the backup stanza</source>
        <translation>Die Stanza für Backups anlegen</translation>
    </message>
    <message>
        <source>Verify WAL archiving</source>
        <translation>Archivierung prüfen</translation>
    </message>
    <message>
        <source>the leader %1 cannot see the backups that other members have in %2</source>
        <translation>%1 führt, sieht aber die Backups nicht, die andere Mitglieder in %2 haben</translation>
    </message>
    <message>
        <source>mount the shared directory at that path on %1: otherwise the backups would be split across two repositories</source>
        <translation>hängen Sie das gemeinsame Verzeichnis auf %1 dort ein: Ein zweites Repository würde die Backups des Clusters aufspalten</translation>
    </message>
    <message>
        <source>Create stanza %1 in the repository</source>
        <translation>Stanza %1 im Repository anlegen</translation>
    </message>
    <message>
        <source>%1 (adds backup.info if an earlier attempt was interrupted)</source>
        <translation>%1 (ergänzt backup.info, wo das abgebrochen wurde)</translation>
    </message>
    <message>
        <source>Archive one WAL segment as a test</source>
        <translation>Zur Probe ein WAL-Segment archivieren</translation>
    </message>
    <message>
        <source>Take the first full backup</source>
        <translation>Erstes volles Backup anlegen</translation>
    </message>
    <message>
        <source>Schedule backups</source>
        <translation>Backups planen</translation>
    </message>
    <message>
        <source>the project does not schedule this backup type</source>
        <translation>das Projekt hat keinen solchen Zeitplan</translation>
    </message>
    <message>
        <source>Disable scheduled backups</source>
        <translation>Keine Backups planen</translation>
    </message>
    <message>
        <source>backups are disabled in the project</source>
        <translation>das Projekt hat keine Backups</translation>
    </message>
    <message>
        <source>Revoke replaced certificates</source>
        <translation>Niemanden mehr mit ersetztem Zertifikat einlassen</translation>
    </message>
    <message>
        <source>the secret &quot;%2&quot; on %1 differs from the one in this project&apos;s secrets</source>
        <translation>auf %1 lautet das Geheimnis „%2“ anders als in den Geheimnissen dieses Projekts</translation>
    </message>
    <message>
        <source>put the previous passphrase back in the secrets: the repository cannot be read without it. To use a new passphrase, also set a different backup.path</source>
        <translation>tragen Sie die frühere Passphrase wieder in die Geheimnisse ein: Nur mit ihr ist lesbar, was im Repository liegt. Für eine andere setzen Sie auch einen anderen backup.path</translation>
    </message>
    <message>
        <source>none of this project&apos;s secrets matches the running cluster %1</source>
        <translation>keines der Geheimnisse dieses Projekts gehört zum laufenden Cluster %1</translation>
    </message>
    <message>
        <source>deploy with the cluster&apos;s original secrets (--secrets FILE, or the keychain of the computer that deployed it). To change all secrets, change the Patroni REST API password (%1) in a second deployment</source>
        <translation>rollen Sie mit den Geheimnissen aus, mit denen er angelegt wurde (--secrets DATEI, oder der Schlüsselbund jenes Desktops). Wollen Sie alle ändern, heben Sie das Passwort von Patronis REST-API (%1) für einen zweiten Rollout auf</translation>
    </message>
    <message>
        <source>%1 is a running member of cluster %2, but the project does not list it as a member</source>
        <translation>%1 ist ein laufendes Mitglied des Clusters %2, im Projekt aber nicht</translation>
    </message>
    <message>
        <source>add the member back to the project, or stop it first: switch over if it is the leader, run `systemctl disable --now %2` on %1, wait 30 seconds, and deploy again</source>
        <translation>nehmen Sie es wieder ins Projekt auf; oder beenden Sie es zuerst: Switchover, falls es führt, dann auf %1 `systemctl disable --now %2`, und eine halbe Minute später erneut ausrollen</translation>
    </message>
    <message>
        <source>PostgreSQL on %1 listens on port %2, but the project specifies port %3</source>
        <translation>PostgreSQL auf %1 lauscht an Port %2, das Projekt verlangt aber %3</translation>
    </message>
    <message>
        <source>set postgres.port to %1: the port of a running cluster cannot be changed</source>
        <translation>setzen Sie postgres.port auf %1: Ein laufender Cluster behält seinen Port</translation>
    </message>
    <message>
        <source>cluster %1 uses etcd on %2, but none of these etcd members is in the project</source>
        <translation>der Cluster %1 nutzt das etcd auf %2, und das Projekt hat keine dieser Stimmen</translation>
    </message>
    <message>
        <source>keep one old etcd member in the project and deploy, so that the new etcd members can replicate its data. Then replace that member too</source>
        <translation>behalten Sie zunächst eine davon und rollen Sie aus: Von ihr lernen die neuen Stimmen, was etcd weiß. Ersetzen Sie danach auch diese</translation>
    </message>
    <message>
        <source>the repository contains backups of a different cluster named %1 (system identifier %2; this cluster has %3)</source>
        <translation>das Repository enthält die Backups eines anderen Clusters %1 (System-Identifier %2; dieser hat %3)</translation>
    </message>
    <message>
        <source>set a different backup.path or bucket: each cluster needs its own location</source>
        <translation>setzen Sie einen anderen backup.path oder ein anderes Bucket: Jeder Cluster braucht seinen eigenen Platz</translation>
    </message>
    <message>
        <source>the repository of %1 is not encrypted, but the project enables encryption</source>
        <translation>das Repository von %1 ist nicht verschlüsselt, das Projekt verlangt es aber verschlüsselt</translation>
    </message>
    <message>
        <source>the repository of %1 is encrypted, but the project disables encryption</source>
        <translation>das Repository von %1 ist verschlüsselt, das Projekt verlangt es aber unverschlüsselt</translation>
    </message>
    <message>
        <source>revert backup.encrypt, or set a different backup.path to start a new repository</source>
        <translation>setzen Sie backup.encrypt zurück, oder setzen Sie einen anderen backup.path, in dem neue Backups beginnen</translation>
    </message>
    <message>
        <source>Patroni is running or enabled on %1, and would initialize an empty cluster before the backup is restored</source>
        <translation>Patroni läuft auf %1 oder startet mit dem Host, und würde einen leeren Cluster anlegen, bevor die Daten zurück sind</translation>
    </message>
    <message>
        <source>on %1, run: systemctl disable --now %2</source>
        <translation>auf %1: systemctl disable --now %2</translation>
    </message>
    <message>
        <source>Verify that the repository has no backups of an earlier cluster named %1</source>
        <translation>Sicherstellen, dass das Repository keine Backups eines früheren Clusters %1 enthält</translation>
    </message>
    <message>
        <source>Restore the latest backup</source>
        <translation>Das neueste Backup zurückholen</translation>
    </message>
    <message>
        <source>Restore the latest backup of %1 and replay the archived WAL</source>
        <translation>Das neueste Backup von %1 und das WAL danach wiederherstellen</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>if %1 does not need this data, stop the old server and move its data directory aside</source>
        <translation>soll %1 ohne diese Daten auskommen, halten Sie deren Server an und legen Sie sie beiseite</translation>
    </message>
    <message>
        <source>both %1 and %2 contain a data directory</source>
        <translation>%1 enthält Daten, und %2 ebenfalls</translation>
    </message>
    <message>
        <source>%1 is a PostgreSQL %2 data directory, but the project specifies version %3</source>
        <translation>%1 gehört zu PostgreSQL %2, das Projekt verlangt aber %3</translation>
    </message>
    <message>
        <source>set postgres.version to %1</source>
        <translation>setzen Sie postgres.version auf %1</translation>
    </message>
    <message>
        <source>%1 is missing packages whose installation could update and restart the server: %2</source>
        <translation>auf %1 fehlt %2; die Installation könnte den Server aktualisieren und neu starten</translation>
    </message>
    <message>
        <source>install these packages manually, in the same version as the running server</source>
        <translation>installieren Sie das selbst, in der Version des laufenden Servers</translation>
    </message>
    <message>
        <source>%1 is not a replica of %2: system identifiers %3 and %4 differ</source>
        <translation>%1 ist keine Kopie der Daten von %2: System-Identifier %3 und %4</translation>
    </message>
    <message>
        <source>%1 is a primary, but another server is or was a primary too (possible split-brain)</source>
        <translation>%1 nimmt Schreibzugriffe an und ist nicht der einzige Server, der das tut oder tat</translation>
    </message>
    <message>
        <source>if howdahctl give-back was interrupted, run it again. Otherwise decide which data to keep; %1</source>
        <translation>wurde howdahctl give-back unterbrochen, führen Sie es erneut aus. Sonst entscheiden Sie, welche Daten die richtigen sind; %1</translation>
    </message>
    <message>
        <source>the PostgreSQL server with data directory %1 is not responding on port %2</source>
        <translation>für %1 antwortet an Port %2 kein Server</translation>
    </message>
    <message>
        <source>run %2 on %1 to start the original server again</source>
        <translation>auf %1: %2; das startet ihn wie früher</translation>
    </message>
    <message>
        <source>start the server as usual, and set postgres.port to its port</source>
        <translation>starten Sie ihn wie früher, und setzen Sie postgres.port auf seinen Port</translation>
    </message>
    <message>
        <source>the existing Patroni on %1 already uses the systemd unit or configuration file of cluster %2</source>
        <translation>das vorhandene Patroni auf %1 nutzt die Unit oder die Datei des Clusters %2</translation>
    </message>
    <message>
        <source>choose a different cluster name</source>
        <translation>geben Sie dem Cluster einen anderen Namen</translation>
    </message>
    <message>
        <source>the existing Patroni on %1 already listens on port %2</source>
        <translation>das vorhandene Patroni auf %1 antwortet an Port %2</translation>
    </message>
    <message>
        <source>set patroni.rest_port to a free port</source>
        <translation>setzen Sie patroni.rest_port auf einen freien Port</translation>
    </message>
    <message>
        <source>role %1, which Patroni uses, already exists with a password that differs from the one in the secrets</source>
        <translation>die Rolle %1, mit der sich Patroni anmeldet, gibt es schon, mit einem Passwort, das nicht in den Geheimnissen steht</translation>
    </message>
    <message>
        <source>deploy with &quot;howdahctl rotate PROJECT --typed %1&quot; and enter the existing password, or rename the role</source>
        <translation>rollen Sie mit „howdahctl rotate PROJEKT --typed %1“ aus und tippen Sie es ein; oder benennen Sie diese Rolle um</translation>
    </message>
    <message>
        <source>the cluster cannot both start from a backup and adopt the data on %1</source>
        <translation>der Cluster kann nicht zugleich mit einem Backup und mit den Daten von %1 beginnen</translation>
    </message>
    <message>
        <source>remove backup.start_from_backup from the project</source>
        <translation>entfernen Sie backup.start_from_backup</translation>
    </message>
    <message>
        <source>os.upgrade would restart the server on %1 before a replica can be promoted</source>
        <translation>os.upgrade würde den Server auf %1 neu starten, bevor jemand seinen Platz einnehmen könnte</translation>
    </message>
    <message>
        <source>remove os.upgrade, and run howdahctl update --system after the adoption</source>
        <translation>lassen Sie es weg, und danach: howdahctl update --system</translation>
    </message>
    <message>
        <source>%1 is the primary, but its nofailover tag would prevent it from becoming the leader</source>
        <translation>%1 ist der Primary, würde mit nofailover aber nicht führen</translation>
    </message>
    <message>
        <source>set the tag after the adoption</source>
        <translation>setzen Sie dieses Tag nach der Übernahme</translation>
    </message>
    <message>
        <source>%1 uses archive_library, which cannot be combined with WAL archiving by pgBackRest</source>
        <translation>%1 archiviert mit einer Bibliothek, neben der pgBackRest nicht archivieren kann</translation>
    </message>
    <message>
        <source>reset archive_library, or remove the backup section from the project</source>
        <translation>setzen Sie archive_library zurück, oder lassen Sie den Abschnitt backup weg</translation>
    </message>
    <message>
        <source>etcd on %1 already contains a different cluster named %2</source>
        <translation>etcd auf %1 kennt einen anderen Cluster %2</translation>
    </message>
    <message>
        <source>choose a different name for this cluster</source>
        <translation>geben Sie diesem einen anderen Namen</translation>
    </message>
    <message>
        <source>no host has a primary&apos;s data directory at its &quot;adopt&quot; path, so the cluster would start empty</source>
        <translation>kein Host hat dort, wohin seine Zeile „adopt“ zeigt, die Daten eines Primary; der Cluster wäre leer</translation>
    </message>
    <message>
        <source>check that all disks are mounted and the primary&apos;s host is in the project; howdahctl adopt --check HOST… shows the existing servers</source>
        <translation>ist eine Platte nicht eingehängt, oder fehlt der Host des Primary? howdahctl adopt --check HOST… sagt, was vorhanden ist</translation>
    </message>
    <message>
        <source>Create role %1 if it does not exist</source>
        <translation>Rolle %1 anlegen, falls es sie nicht gibt</translation>
    </message>
    <message>
        <source>stops the existing WAL archiving on %1: older backups cannot be rolled forward past the adoption</source>
        <translation>beendet das Archiv, das %1 jetzt schreibt: Frühere Backups lassen sich nicht über die Übernahme hinaus nachfahren</translation>
    </message>
    <message>
        <source>to keep the existing archiving, remove the backup section from the project</source>
        <translation>soll dieses Archiv bleiben, lassen Sie den Abschnitt backup im Projekt weg</translation>
    </message>
    <message>
        <source>Adopt PostgreSQL</source>
        <translation>PostgreSQL übernehmen</translation>
    </message>
    <message>
        <source>Stop the server, rename %1 to %2, and start the server under Patroni</source>
        <translation>Den Server von %1 anhalten, das Verzeichnis in %2 umbenennen und ihn unter Patroni starten</translation>
    </message>
    <message>
        <source>disconnects all sessions on %1 and causes a few seconds of downtime</source>
        <translation>beendet alle Sitzungen auf %1, für einige Sekunden</translation>
    </message>
    <message>
        <source>to undo the adoption at any step, run howdahctl give-back PROJECT</source>
        <translation>der Weg zurück, nach jedem Schritt: howdahctl give-back PROJEKT</translation>
    </message>
    <message>
        <source>Check the existing server</source>
        <translation>Den vorhandenen Server prüfen</translation>
    </message>
    <message>
        <source>Verify that %1 can be adopted</source>
        <translation>Sicherstellen, dass %1 übernommen werden kann</translation>
    </message>
    <message>
        <source>Mark the configuration of %1 as not yet loaded</source>
        <translation>Vermerken, dass %1 seine Einstellungen noch lesen muss</translation>
    </message>
    <message>
        <source>Mark %1 as needing a restart for its new binary</source>
        <translation>Vermerken, dass %1 noch mit seinem neuen Programm starten muss</translation>
    </message>
    <message>
        <source>Mark the configuration of %1 as loaded</source>
        <translation>Vermerken, dass %1 seine Einstellungen gelesen hat</translation>
    </message>
    <message>
        <source>Mark %1 as running its new binary</source>
        <translation>Vermerken, dass %1 mit seinem neuen Programm läuft</translation>
    </message>
    <message>
        <source>the passphrase of the backup repository cannot be changed</source>
        <translation>die Passphrase der Backups lässt sich nicht ändern</translation>
    </message>
    <message>
        <source>the existing backups can only be read with the current passphrase. To start a new repository, set a different backup.path and store a new passphrase in the secrets</source>
        <translation>nur mit ihr ist lesbar, was im Repository liegt. Setzen Sie einen anderen backup.path, in dem neue Backups beginnen, und schreiben Sie eine neue Passphrase in die Geheimnisse</translation>
    </message>
    <message>
        <source>cluster %1 has no secret named &quot;%2&quot;</source>
        <translation>der Cluster %1 hat kein Geheimnis namens „%2“</translation>
    </message>
    <message>
        <source>available secrets: %1</source>
        <translation>er hat: %1</translation>
    </message>
    <message>
        <source>did you mean &quot;%1&quot;?</source>
        <translation>meinten Sie „%1“?</translation>
    </message>
    <message>
        <source>Check that all etcd members are healthy</source>
        <translation>Sicherstellen, dass etcd diese Stimme entbehren kann</translation>
    </message>
    <message>
        <source>Check that the other members are running</source>
        <translation>Sicherstellen, dass der Cluster dieses Mitglied entbehren kann</translation>
    </message>
    <message>
        <source>Switch over; writes are interrupted for a few seconds</source>
        <translation>Die Führung abgeben: Schreibzugriffe sind für einige Sekunden unterbrochen</translation>
    </message>
    <message>
        <source>Switch over if this member has become the leader</source>
        <translation>Die Führung abgeben, falls sie bis dahin hier liegt</translation>
    </message>
    <message>
        <source>(interrupted)</source>
        <translation>(abgebrochen)</translation>
    </message>
    <message>
        <source>all system packages (%1)</source>
        <translation>alle Pakete des Systems (%1)</translation>
    </message>
    <message>
        <source>Update %1</source>
        <translation>Aktualisieren: %1</translation>
    </message>
    <message>
        <source>schedule the update for a time when this downtime is acceptable</source>
        <translation>wählen Sie eine Uhrzeit, zu der das tragbar ist</translation>
    </message>
    <message>
        <source>leaves clients without a load balancer while %1 reboots</source>
        <translation>lässt die Clients ohne Load-Balancer, während %1 hochfährt</translation>
    </message>
    <message>
        <source>Restart etcd and wait until it is healthy</source>
        <translation>etcd neu starten und warten, bis es wieder arbeitet</translation>
    </message>
    <message>
        <source>Restart Patroni and PostgreSQL, and wait for the member to catch up</source>
        <translation>Patroni und PostgreSQL neu starten und warten, bis das Mitglied aufgeholt hat</translation>
    </message>
    <message>
        <source>leaves clients without a database server while %1 restarts</source>
        <translation>lässt die Clients ohne Server, während %1 neu startet</translation>
    </message>
    <message>
        <source>Reload HAProxy</source>
        <translation>HAProxy neu beginnen lassen</translation>
    </message>
    <message>
        <source>Update extensions</source>
        <translation>Die Erweiterungen der Datenbanken aktualisieren</translation>
    </message>
    <message>
        <source>Update the extensions in every database to their installed package versions</source>
        <translation>Jede Erweiterung jeder Datenbank auf die Version ihres Pakets bringen</translation>
    </message>
    <message>
        <source>Check for updates</source>
        <translation>Die Paketquellen fragen</translation>
    </message>
    <message>
        <source>Refresh the package lists</source>
        <translation>Paketlisten auffrischen</translation>
    </message>
    <message>
        <source>Update the host</source>
        <translation>Den Host aktualisieren</translation>
    </message>
    <message>
        <source>cluster %1 has no leader</source>
        <translation>niemand führt den Cluster %1</translation>
    </message>
    <message>
        <source>find the cause with howdahctl status; a rolling update requires a healthy cluster</source>
        <translation>howdahctl status nennt den Grund; eine Aktualisierung setzt einen Cluster voraus, der arbeitet</translation>
    </message>
    <message>
        <source>cannot start the rolling update: %1 is paused, so automatic failover is disabled</source>
        <translation>%1 ist pausiert, daher würde niemand übernehmen</translation>
    </message>
    <message>
        <source>run howdahctl resume, then update</source>
        <translation>howdahctl resume, dann aktualisieren</translation>
    </message>
    <message>
        <source>cannot start the rolling update: %1 is unhealthy, and the update would take another host offline</source>
        <translation>%1 trägt seinen Teil nicht, und die Aktualisierung nähme einen weiteren Host weg</translation>
    </message>
    <message>
        <source>check howdahctl status, and update when the host is healthy again</source>
        <translation>siehe howdahctl status; aktualisieren Sie, wenn der Host zurück ist</translation>
    </message>
    <message>
        <source>cannot update etcd on %1 from %2 to %3: etcd must be upgraded one minor version at a time</source>
        <translation>etcd auf %1 ginge von %2 auf %3, es verträgt aber nur eine Nebenversion auf einmal</translation>
    </message>
    <message>
        <source>first update etcd to the intermediate version, using your package source</source>
        <translation>bieten Sie ihm zuerst die Version dazwischen an</translation>
    </message>
    <message>
        <source>cannot update etcd on %1 from %2 to %3: version 3.6 could bring back members that were removed</source>
        <translation>etcd auf %1 kann nicht von %2 auf %3 gehen: Es hat vielleicht Mitglieder behalten, die 3.6 zurückbrächte</translation>
    </message>
    <message>
        <source>first update etcd to 3.5.32 or a later 3.5 release, using your package source</source>
        <translation>aktualisieren Sie zuerst aus Ihrer Paketquelle auf 3.5.32 oder eine spätere 3.5</translation>
    </message>
    <message>
        <source>cannot run a rolling update of Patroni on %1 from %2 to %3: failover may not work while these versions are mixed</source>
        <translation>Patroni auf %1 kann nicht Mitglied für Mitglied von %2 auf %3 gehen: Laufen beide nebeneinander, übernimmt womöglich niemand</translation>
    </message>
    <message>
        <source>first update Patroni to a version from 3.1 to 3.3, using your package source</source>
        <translation>bieten Sie ihm zuerst eine Version von 3.1 bis 3.3 an</translation>
    </message>
    <message>
        <source>package %1 would have version %2 on %3 but version %4 on %5; all members need the same version</source>
        <translation>%1 hätte auf %3 die Version %2 und auf %5 die Version %4; die Mitglieder brauchen aber dieselbe</translation>
    </message>
    <message>
        <source>use the same package source on both hosts, or wait for the outdated mirror to catch up; a held package must be held on all members</source>
        <translation>geben Sie beiden dieselbe Paketquelle, oder warten Sie auf den Spiegel, der zurückliegt; ein zurückgehaltenes Paket muss auf allen Mitgliedern zurückgehalten sein</translation>
    </message>
    <message>
        <source>changes settings that require a restart: %1</source>
        <translation>setzt, was erst mit einem Neustart wirkt: %1</translation>
    </message>
    <message>
        <source>systemctl stop %2; mv %1/member %1/member.left-&lt;time&gt; (if it exists)</source>
        <translation>systemctl stop %2; falls vorhanden, mv %1/member %1/member.left-&lt;Zeit&gt;</translation>
    </message>
    <message>
        <source>start etcd once with ETCD_INITIAL_CLUSTER_STATE=existing</source>
        <translation>etcd einmal mit ETCD_INITIAL_CLUSTER_STATE=existing starten</translation>
    </message>
    <message>
        <source>poll Patroni&apos;s REST API until this member is the leader or has failed</source>
        <translation>Patronis REST-API fragen, bis dieses Mitglied führt oder feststeht, dass es das nicht kann</translation>
    </message>
    <message>
        <source>poll Patroni&apos;s REST API until this member is running and the cluster has a leader, or the member has failed</source>
        <translation>Patronis REST-API fragen, bis dieses Mitglied läuft und jemand führt oder feststeht, dass es das nicht kann</translation>
    </message>
    <message>
        <source>poll Patroni&apos;s REST API until this member is running or has failed</source>
        <translation>Patronis REST-API fragen, bis dieses Mitglied läuft oder feststeht, dass es das nicht kann</translation>
    </message>
    <message>
        <source>if %1 is left over from an interrupted initdb and the cluster never had a leader, retry once: stop Patroni, remove that attempt&apos;s keys from etcd (patronictl remove), mv %1 %1.interrupted-&lt;time&gt;, start Patroni</source>
        <translation>falls %1 der Rest eines abgebrochenen initdb ist und nie jemand den Cluster geführt hat, einmal: Patroni anhalten, die Schlüssel jenes Versuchs aus etcd entfernen (patronictl remove), mv %1 %1.interrupted-&lt;Zeit&gt;, Patroni starten</translation>
    </message>
    <message>
        <source>if %1 is left over from an interrupted base backup and Patroni ran crash recovery on it as a former leader, retry once: stop Patroni, mv %1 %1.interrupted-&lt;time&gt;, start Patroni</source>
        <translation>falls %1 der Rest einer abgebrochenen Kopie ist, den Patroni wiederhergestellt hat, als hätte er geführt, einmal: Patroni anhalten, mv %1 %1.interrupted-&lt;Zeit&gt;, Patroni starten</translation>
    </message>
    <message>
        <source>if %1 is left over from an interrupted base backup, retry once: stop Patroni, mv %1 %1.interrupted-&lt;time&gt;, start Patroni</source>
        <translation>falls %1 der Rest einer abgebrochenen Kopie ist, einmal: Patroni anhalten, mv %1 %1.interrupted-&lt;Zeit&gt;, Patroni starten</translation>
    </message>
    <message>
        <source>during startup, periodically generate WAL on the leader (SELECT txid_current()), which a member may need after pg_rewind</source>
        <translation>während es startet, den Leader ab und zu schreiben lassen (SELECT txid_current()), worauf ein Mitglied nach pg_rewind warten kann</translation>
    </message>
    <message>
        <source>poll etcdctl endpoint health until it succeeds</source>
        <translation>etcdctl endpoint health, bis es gesund ist</translation>
    </message>
    <message>
        <source>dnf config-manager --set-enabled crb (or this distribution&apos;s equivalent)</source>
        <translation>dnf config-manager --set-enabled crb (oder wie es hier heißt)</translation>
    </message>
    <message>
        <source>keep copies of %1/*-VERSION.so in the howdah-kept subdirectory, and link back any library that a package removes, also at boot (/etc/tmpfiles.d/howdah-libraries.conf)</source>
        <translation>%1/*-VERSION.so dort in howdah-kept aufbewahren und überwachen: was ein Paket entfernt, wird wieder verlinkt, auch beim Start des Hosts (/etc/tmpfiles.d/howdah-libraries.conf)</translation>
    </message>
    <message>
        <source>stop watching %1</source>
        <translation>die Überwachung von %1 beenden</translation>
    </message>
    <message>
        <source>patronictl restart %1 %2, after Patroni has loaded the new %3</source>
        <translation>patronictl restart %1 %2, sobald Patroni den neuen Wert von %3 gelesen hat</translation>
    </message>
    <message>
        <source>add %1 to /etc/locale.gen
locale-gen --keep-existing</source>
        <translation>%1 in /etc/locale.gen eintragen
locale-gen --keep-existing</translation>
    </message>
    <message>
        <source>systemctl reboot, if a kernel was installed since boot, /run/reboot-required exists, or dnf needs-restarting requires it</source>
        <translation>falls seit dem Start des Hosts ein Kernel kam, /run/reboot-required da ist oder dnf needs-restarting es sagt: systemctl reboot</translation>
    </message>
    <message>
        <source>ln -s %1/{%2} /usr/bin/ (only the missing ones)</source>
        <translation>ln -s %1/{%2} /usr/bin/, wo es noch fehlt</translation>
    </message>
    <message>
        <source>poll SHOW archive_command until it uses pgBackRest</source>
        <translation>SHOW archive_command, bis es das von pgBackRest ist</translation>
    </message>
    <message>
        <source>pgbackrest repo-ls backup/%1 (must be empty)</source>
        <translation>pgbackrest repo-ls backup/%1, was leer sein muss</translation>
    </message>
    <message>
        <source>save the server&apos;s settings in %1
if another Patroni manages the server: pause that cluster
CHECKPOINT; stop the server
mv %2 %3
write the settings to postgresql.base.conf in that directory
systemctl enable --now %4
disable the old service at boot</source>
        <translation>seine Einstellungen in %1 aufbewahren
falls ein anderes Patroni ihn betreibt: jenen Cluster pausieren
CHECKPOINT; ihn anhalten
mv %2 %3
seine Einstellungen dort in postgresql.base.conf schreiben
systemctl enable --now %4
den alten Dienst nicht mehr mit dem Host starten lassen</translation>
    </message>
    <message>
        <source>run the checks of howdahctl adopt --check (read-only)</source>
        <translation>fragen wie howdahctl adopt --check; ändert nichts</translation>
    </message>
    <message>
        <source>poll patronictl list until these members are running: %1</source>
        <translation>patronictl list, bis diese laufen: %1</translation>
    </message>
    <message>
        <source>poll etcdctl endpoint health --cluster until all members are healthy</source>
        <translation>etcdctl endpoint health --cluster, bis alle gesund sind</translation>
    </message>
    <message>
        <source>poll pg_stat_wal_receiver until the member is streaming with less than 16 MiB of lag</source>
        <translation>pg_stat_wal_receiver fragen, bis es streamt, mit weniger als 16 MiB Rückstand</translation>
    </message>
    <message>
        <source>systemctl %1 %2, unless the host has rebooted since the update</source>
        <translation>systemctl %1 %2, sofern der Host seither nicht neu gestartet ist</translation>
    </message>
    <message>
        <source>if this member is the leader: ALTER EXTENSION … UPDATE in every database</source>
        <translation>falls dieses Mitglied führt: ALTER EXTENSION … UPDATE, in jeder Datenbank</translation>
    </message>
    <message>
        <source>systemctl reload %1, until the REST API presents the installed certificate</source>
        <translation>systemctl reload %1, bis seine REST-API das Zertifikat der Datei zeigt</translation>
    </message>
    <message>
        <source>Wait until Patroni has loaded its certificate</source>
        <translation>Warten, bis Patroni sein Zertifikat zeigt</translation>
    </message>
    <message>
        <source>a majority of etcd members must keep their addresses: revert the addresses and etcd.peer_port, then change and deploy one host at a time</source>
        <translation>die meisten Stimmen müssen derweil bleiben, wo sie sind: Setzen Sie die Adressen und etcd.peer_port zurück, ändern Sie dann einen Host, rollen Sie aus, und so fort</translation>
    </message>
    <message>
        <source>changing an etcd member&apos;s address requires at least three members: revert the address and etcd.peer_port, assign the etcd role to three hosts and deploy; then change the address and deploy again</source>
        <translation>ein etcd mit weniger als drei Stimmen kann keine entbehren: Setzen Sie die Adresse und etcd.peer_port zurück, geben Sie drei Hosts die Rolle etcd und rollen Sie aus; ändern Sie dann die Adresse, und rollen Sie erneut aus</translation>
    </message>
    <message>
        <source>the packages in %1 (packages.folder) exceed the size limit of %2</source>
        <translation>die Pakete in %1 (packages.folder) überschreiten die Grenze von %2</translation>
    </message>
    <message>
        <source>remove the packages that the hosts do not need</source>
        <translation>entfernen Sie die Pakete, die die Hosts nicht brauchen</translation>
    </message>
    <message>
        <source>allows clients to bypass the rule &quot;%1&quot; through a load balancer</source>
        <translation>erlaubt Clients, die Regel „%1“ über einen Load-Balancer zu umgehen</translation>
    </message>
    <message>
        <source>PostgreSQL sees only the load balancer&apos;s address: exclude these clients from postgres.client_networks, or add the same rule for that address</source>
        <translation>PostgreSQL sieht nur die Adresse des Load-Balancers: Nehmen Sie diese Clients aus postgres.client_networks aus, oder ergänzen Sie dieselbe Regel für diese Adresse</translation>
    </message>
    <message>
        <source>the pg_hba.conf rule &quot;%1&quot; can match the load balancer %2 (%3), so its clients could log in without a password</source>
        <translation>die Regel „%1“ in pg_hba.conf kann auf den Load-Balancer %2 (%3) passen; seine Clients könnten sich ohne Passwort anmelden</translation>
    </message>
    <message>
        <source>change the rule&apos;s method to scram-sha-256, or add this rule before it: %1</source>
        <translation>ändern Sie die Methode der Regel in scram-sha-256, oder setzen Sie diese Regel davor: %1</translation>
    </message>
    <message>
        <source>Set the SELinux label of %1 for PostgreSQL if it has none</source>
        <translation>%1 für PostgreSQL kennzeichnen, sofern es kein SELinux-Label hat</translation>
    </message>
    <message>
        <source>%1 on %2 is a symbolic link, so its stanzas cannot be checked</source>
        <translation>%1 auf %2 ist ein symbolischer Link; die Stanzas darin lassen sich nicht prüfen</translation>
    </message>
    <message>
        <source>replace the link with a copy of its target</source>
        <translation>ersetzen Sie den Link durch eine Kopie seines Ziels</translation>
    </message>
    <message>
        <source>pgBackRest on %1 would read %2 instead of Howdah&apos;s %3</source>
        <translation>pgBackRest auf %1 würde %2 statt Howdahs %3 lesen</translation>
    </message>
    <message>
        <source>run &quot;mv --backup=numbered %1 %2&quot; on that host: pgBackRest also reads %2, and Howdah keeps the original when it replaces that file</source>
        <translation>führen Sie auf diesem Host „mv --backup=numbered %1 %2“ aus: pgBackRest liest die Datei auch dort, und Howdah bewahrt das Original auf, wenn es sie ersetzt</translation>
    </message>
    <message>
        <source>pgBackRest on %1 would read the configuration files in %2 in addition to Howdah&apos;s %3</source>
        <translation>pgBackRest auf %1 würde die Dateien in %2 mit Howdahs %3 zusammenführen</translation>
    </message>
    <message>
        <source>move the settings from those files into %1 (Howdah keeps the original of that file), and rename the directory</source>
        <translation>übertragen Sie deren Einstellungen nach %1, dessen Original Howdah aufbewahrt, und benennen Sie das Verzeichnis um</translation>
    </message>
    <message>
        <source>replaces %1 on %2 and keeps the original as %3</source>
        <translation>ersetzt %1 auf %2 und bewahrt das Original als %3 auf</translation>
    </message>
    <message>
        <source>the existing backups need that file and any passphrase in it: copy it to a safe place</source>
        <translation>die bisherigen Backups brauchen diese Datei und eine darin enthaltene Passphrase: Kopieren Sie sie an einen sicheren Ort</translation>
    </message>
    <message>
        <source>the cluster has no leader, and %1 is not mounted on %2, which may have the newest data</source>
        <translation>der Cluster hat keinen Leader, und %1 ist auf %2 nicht eingehängt, wo die neuesten Daten liegen können</translation>
    </message>
    <message>
        <source>On %1, run: sudo mount %2. Then run howdahctl recover PROJECT, and deploy again.</source>
        <translation>Führen Sie auf %1 aus: sudo mount %2. Führen Sie dann howdahctl recover PROJECT aus, und rollen Sie erneut aus.</translation>
    </message>
    <message>
        <source>Recreate invalidated replication slots</source>
        <translation>Ungültige Replikationsslots neu anlegen</translation>
    </message>
    <message>
        <source>Drop and recreate the replication slot of %1</source>
        <translation>Den Replikationsslot von %1 löschen und neu anlegen</translation>
    </message>
    <message>
        <source>write %1</source>
        <translation>%1 schreiben</translation>
    </message>
    <message>
        <source>Store the primary&apos;s settings and pg_ident.conf, which replace those on %1</source>
        <translation>Einstellungen und pg_ident.conf des Primary speichern; sie ersetzen die von %1</translation>
    </message>
    <message>
        <source>Verify access to the backup repository</source>
        <translation>Zugriff auf das Backup-Repository prüfen</translation>
    </message>
    <message>
        <source>Read the stanza from bucket %1</source>
        <translation>Die Stanza aus dem Bucket %1 lesen</translation>
    </message>
    <message>
        <source>Compare the host with the leader</source>
        <translation>Den Host mit dem Leader vergleichen</translation>
    </message>
    <message>
        <source>Verify that %1 can run the databases of %2</source>
        <translation>Prüfen, ob %1 die Datenbanken von %2 betreiben kann</translation>
    </message>
    <message>
        <source>empties these unlogged tables and sequences: %1</source>
        <translation>leert diese ungeloggten Tabellen und Sequenzen: %1</translation>
    </message>
    <message>
        <source>to keep their contents, run ALTER TABLE … SET LOGGED first</source>
        <translation>um ihren Inhalt zu behalten, führen Sie vorher ALTER TABLE … SET LOGGED aus</translation>
    </message>
    <message>
        <source>empties all unlogged tables; not every database could be checked for them</source>
        <translation>leert alle ungeloggten Tabellen; nicht jede Datenbank konnte darauf geprüft werden</translation>
    </message>
    <message>
        <source>may promote %1. %2</source>
        <translation>befördert möglicherweise %1. %2</translation>
    </message>
    <message>
        <source>pgbackrest --pg1-path=%1 restore, replay all WAL, verify the result, and set the passwords of Patroni&apos;s roles</source>
        <translation>pgbackrest --pg1-path=%1 restore, alles WAL nachspielen, das Ergebnis prüfen und die Passwörter der Patroni-Rollen setzen</translation>
    </message>
    <message>
        <source>start PostgreSQL once on %1 to archive the new timeline</source>
        <translation>PostgreSQL einmal auf %1 starten, um die neue Timeline zu archivieren</translation>
    </message>
    <message>
        <source>all changes to %1 that the restore cannot recover (recovery ends at %2)</source>
        <translation>alle Änderungen an %1, die sich nicht wiederherstellen lassen (die Wiederherstellung endet bei %2)</translation>
    </message>
    <message>
        <source>changes listen_addresses on %1 from &apos;%2&apos; to &apos;%3&apos;</source>
        <translation>ändert listen_addresses auf %1 von &apos;%2&apos; in &apos;%3&apos;</translation>
    </message>
    <message>
        <source>with postgres.listen: cluster, a member listens only on 127.0.0.1 and its cluster_address</source>
        <translation>mit postgres.listen: cluster lauscht ein Mitglied nur auf 127.0.0.1 und seiner cluster_address</translation>
    </message>
    <message>
        <source>pgBackRest %1 on %2 cannot use bucket %3, because its name contains a dot</source>
        <translation>pgBackRest %1 auf %2 kann den Bucket %3 nicht benutzen, weil sein Name einen Punkt enthält</translation>
    </message>
    <message>
        <source>set backup.s3.bucket to a bucket without a dot, or install pgBackRest 2.58 or later</source>
        <translation>setzen Sie backup.s3.bucket auf einen Bucket ohne Punkt, oder installieren Sie pgBackRest 2.58 oder neuer</translation>
    </message>
    <message>
        <source>check /proc/net/tcp for ports %1</source>
        <translation>/proc/net/tcp auf die Ports %1 prüfen</translation>
    </message>
    <message>
        <source>HAProxy sessions that are still open 1 hour after the reload</source>
        <translation>HAProxy-Sitzungen, die 1 Stunde nach dem Neuladen noch offen sind</translation>
    </message>
    <message>
        <source>Wait until HAProxy is listening</source>
        <translation>Warten, bis HAProxy Verbindungen annimmt</translation>
    </message>
    <message>
        <source>Keep the systemd journal across reboots</source>
        <translation>Das systemd-Journal über Neustarts hinweg aufbewahren</translation>
    </message>
    <message>
        <source>Create %1</source>
        <translation>%1 anlegen</translation>
    </message>
    <message>
        <source>Prepare the watchdog</source>
        <translation>Watchdog vorbereiten</translation>
    </message>
    <message>
        <source>patroni.watchdog is set to required, but %1 is a container without %2, so it cannot become the leader</source>
        <translation>patroni.watchdog ist required, aber %1 ist ein Container ohne %2 und könnte daher nicht Leader sein</translation>
    </message>
    <message>
        <source>set patroni.watchdog to automatic</source>
        <translation>setzen Sie patroni.watchdog auf automatic</translation>
    </message>
    <message>
        <source>Make %1 available to Patroni</source>
        <translation>%1 für Patroni bereitstellen</translation>
    </message>
    <message>
        <source>Reload the systemd configuration</source>
        <translation>Die Konfiguration von systemd neu laden</translation>
    </message>
    <message>
        <source>leaves these logical replication slots behind on %1: %2</source>
        <translation>lässt diese logischen Replikationsslots auf %1 zurück: %2</translation>
    </message>
    <message>
        <source>to move the slots to the new leader, add them to postgres.slots and deploy first</source>
        <translation>damit sie dem Leader folgen, tragen Sie sie in postgres.slots ein und rollen Sie zuerst aus</translation>
    </message>
    <message>
        <source>Wait for the member to rejoin as a replica</source>
        <translation>Warten, bis es als Replika läuft</translation>
    </message>
    <message>
        <source>Patroni REST API</source>
        <translation>REST-API von Patroni</translation>
    </message>
    <message>
        <source>etcd client</source>
        <translation>etcd, für Clients</translation>
    </message>
    <message>
        <source>etcd peer</source>
        <translation>etcd, unter Mitgliedern</translation>
    </message>
    <message>
        <source>HAProxy statistics</source>
        <translation>HAProxy-Statistik</translation>
    </message>
    <message>
        <source>Stop %1; its data is kept</source>
        <translation>%1 anhalten; die Daten bleiben dort</translation>
    </message>
    <message>
        <source>delete the etcd keys under /service/%1/ on %2 (use etcdctl&apos;s del --prefix command)</source>
        <translation>entfernen Sie auf %2 die Schlüssel unter /service/%1/ (del --prefix von etcdctl)</translation>
    </message>
    <message>
        <source>no host has the data of the adopted server, so the cluster would start empty</source>
        <translation>kein Host hat die Daten des übernommenen Servers, daher würde der Cluster leer starten</translation>
    </message>
    <message>
        <source>add the host that has the data to the project; to create an empty cluster, remove &quot;adopted: true&quot; from the project file</source>
        <translation>fügen Sie den Host mit den Daten zum Projekt hinzu; um einen leeren Cluster zu erstellen, entfernen Sie „adopted: true“ aus der Projektdatei</translation>
    </message>
</context>
<context>
    <name>howdah::PlanSummary</name>
    <message>
        <source>No role</source>
        <translation>Keine Rolle</translation>
    </message>
    <message>
        <source>No load balancer: %1</source>
        <translation>Kein Load-Balancer: %1</translation>
    </message>
    <message>
        <source>Read/write: %1</source>
        <translation>Lesen und Schreiben: %1</translation>
    </message>
    <message>
        <source>Read-only: %1</source>
        <translation>Nur Lesen: %1</translation>
    </message>
    <message>
        <source>TLS is off</source>
        <translation>TLS ist aus</translation>
    </message>
    <message>
        <source>TLS is optional</source>
        <translation>TLS ist optional</translation>
    </message>
    <message>
        <source>TLS is required</source>
        <translation>TLS ist erforderlich</translation>
    </message>
    <message>
        <source>Client networks: %1; %2</source>
        <translation>Client-Netze: %1; %2</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keine</translation>
    </message>
    <message>
        <source>S3 bucket %1 at %2</source>
        <translation>S3-Bucket %1 bei %2</translation>
    </message>
    <message>
        <source>Directory %1</source>
        <translation>Verzeichnis %1</translation>
    </message>
    <message>
        <source>not scheduled</source>
        <translation>nicht geplant</translation>
    </message>
    <message>
        <source>%1, encrypted</source>
        <translation>%1, verschlüsselt</translation>
    </message>
    <message>
        <source>%1, not encrypted</source>
        <translation>%1, nicht verschlüsselt</translation>
    </message>
    <message>
        <source>Full: %1; differential: %2; retention in days: %3</source>
        <translation>Voll: %1; differenziell: %2; Aufbewahrung in Tagen: %3</translation>
    </message>
    <message>
        <source>%1 (%2, contains data that will be erased) as %3, mounted at %4</source>
        <translation>%1 (%2, enthält Daten, die gelöscht werden) als %3, eingehängt unter %4</translation>
    </message>
    <message>
        <source>%1 (%2, blank) as %3, mounted at %4</source>
        <translation>%1 (%2, leer) als %3, eingehängt unter %4</translation>
    </message>
    <message>
        <source>Cluster %1 cannot be deployed until the blockers are resolved</source>
        <translation>Cluster %1 kann erst ausgerollt werden, wenn die Hindernisse beseitigt sind</translation>
    </message>
    <message>
        <source>No changes: cluster %1 matches the project</source>
        <translation>Keine Änderungen: Cluster %1 entspricht dem Projekt</translation>
    </message>
    <message>
        <source>Adopt the existing servers as cluster %1</source>
        <translation>Vorhandene Server als Cluster %1 übernehmen</translation>
    </message>
    <message>
        <source>Create cluster %1 from the latest backup</source>
        <translation>Cluster %1 aus dem neuesten Backup erstellen</translation>
    </message>
    <message>
        <source>Change cluster %1</source>
        <translation>Cluster %1 ändern</translation>
    </message>
    <message>
        <source>Create cluster %1</source>
        <translation>Cluster %1 erstellen</translation>
    </message>
    <message>
        <source>%1: the deployment %2</source>
        <translation>%1: Das Ausrollen %2</translation>
    </message>
    <message>
        <source>%1 is the only load balancer</source>
        <translation>%1 ist der einzige Load-Balancer</translation>
    </message>
    <message>
        <source>If it fails, its clients cannot connect. Give the HAProxy role to a second host, and list both in the connection string.</source>
        <translation>Fällt er aus, können sich seine Clients nicht verbinden. Geben Sie einem zweiten Host die Rolle HAProxy und nennen Sie beide im Verbindungsstring.</translation>
    </message>
    <message>
        <source>Version %1</source>
        <translation>Version %1</translation>
    </message>
    <message>
        <source>Databases: %1</source>
        <translation>Datenbanken: %1</translation>
    </message>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>Disks to format</source>
        <translation>Zu formatieren</translation>
    </message>
    <message>
        <source>Endpoints</source>
        <translation>Endpunkte</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Backups</translation>
    </message>
    <message>
        <source>Restarts</source>
        <translation>Neustarts</translation>
    </message>
    <message>
        <source>Downtime</source>
        <translation>Ausfallzeit</translation>
    </message>
    <message>
        <source>Warnings</source>
        <translation>Warnungen</translation>
    </message>
    <message>
        <source>Remove member %1</source>
        <translation>Mitglied %1 entfernen</translation>
    </message>
    <message>
        <source>Adopt the server in %1 on %2</source>
        <translation>Server in %1 auf %2 übernehmen</translation>
    </message>
    <message>
        <source>Add replica %1</source>
        <translation>Replika %1 hinzufügen</translation>
    </message>
    <message>
        <source>Add load balancer %1</source>
        <translation>Load-Balancer %1 hinzufügen</translation>
    </message>
    <message>
        <source>Remove etcd member %1</source>
        <translation>etcd-Mitglied %1 entfernen</translation>
    </message>
    <message>
        <source>Add etcd member %1</source>
        <translation>etcd-Mitglied %1 hinzufügen</translation>
    </message>
    <message>
        <source>Update the access rules in pg_hba.conf</source>
        <translation>Zugriffsregeln in pg_hba.conf aktualisieren</translation>
    </message>
    <message>
        <source>Change %1</source>
        <translation>%1 ändern</translation>
    </message>
    <message>
        <source>Set %1 to %2</source>
        <translation>%1 auf %2 setzen</translation>
    </message>
    <message>
        <source>Change %1 from %2 to %3</source>
        <translation>%1 von %2 auf %3 ändern</translation>
    </message>
    <message>
        <source>Update the etcd configuration</source>
        <translation>etcd-Konfiguration aktualisieren</translation>
    </message>
    <message>
        <source>Update %1</source>
        <translation>%1 aktualisieren</translation>
    </message>
    <message>
        <source>The cluster has no leader now, and accepts no writes until it has one</source>
        <translation>Der Cluster hat derzeit keinen Leader und nimmt bis dahin keine Schreibzugriffe an</translation>
    </message>
    <message>
        <source>Writes are interrupted while PostgreSQL restarts on the primary, %1</source>
        <translation>Schreibzugriffe sind unterbrochen, während PostgreSQL auf dem Primärserver %1 neu startet</translation>
    </message>
    <message>
        <source>Sessions on %1 are disconnected when PostgreSQL restarts there</source>
        <translation>Sitzungen auf %1 werden getrennt, wenn PostgreSQL dort neu startet</translation>
    </message>
    <message>
        <source>Writes may be interrupted while the only etcd member restarts</source>
        <translation>Schreibzugriffe können unterbrochen werden, während das einzige etcd-Mitglied neu startet</translation>
    </message>
    <message>
        <source>The operating system upgrade may interrupt connections to %1</source>
        <translation>Das Upgrade des Betriebssystems kann Verbindungen zu %1 unterbrechen</translation>
    </message>
    <message>
        <source>Another PostgreSQL server will be stopped on %1</source>
        <translation>Auf %1 wird ein anderer PostgreSQL-Server gestoppt</translation>
    </message>
    <message>
        <source>None expected</source>
        <translation>Keine erwartet</translation>
    </message>
    <message>
        <source>None: the cluster is new</source>
        <translation>Keine: Der Cluster ist neu</translation>
    </message>
    <message>
        <source>HAProxy reload; open sessions are closed after 1 hour</source>
        <translation>HAProxy wird neu geladen; offene Sitzungen werden nach 1 Stunde beendet</translation>
    </message>
    <message>
        <source>reboot, if the upgrade requires it</source>
        <translation>Neustart des Hosts, falls das Upgrade ihn erfordert</translation>
    </message>
    <message>
        <source>Remove the load balancer or client at %1</source>
        <translation>Load Balancer oder Client mit der Adresse %1 entfernen</translation>
    </message>
    <message>
        <source>Remove load balancer %1</source>
        <translation>Load Balancer %1 entfernen</translation>
    </message>
    <message>
        <source>Clients can no longer connect through or from %1</source>
        <translation>Clients können sich nicht mehr über oder von %1 verbinden</translation>
    </message>
    <message>
        <source>Clients can no longer connect through %1</source>
        <translation>Clients können sich nicht mehr über %1 verbinden</translation>
    </message>
    <message>
        <source>Clients of port %1 must change to port %2</source>
        <translation>Clients von Port %1 müssen auf Port %2 wechseln</translation>
    </message>
</context>
<context>
    <name>howdah::Platform</name>
    <message>
        <source>%1 does not ship the signing key of the PGDG repository</source>
        <translation>%1 hat den Schlüssel für die Pakete des PostgreSQL-Projekts nicht</translation>
    </message>
    <message>
        <source>set packages.source to custom and configure that repository and its key, or use a newer operating system release</source>
        <translation>setzen Sie packages.source auf custom, mit diesem Repository und seinem Schlüssel; oder nehmen Sie ein neueres Release</translation>
    </message>
    <message>
        <source>%1 ships PostgreSQL %3, not PostgreSQL %2</source>
        <translation>%1 hat in seinen eigenen Paketen kein PostgreSQL %2, sondern %3</translation>
    </message>
    <message>
        <source>remove postgres.version, or set packages.source to pgdg</source>
        <translation>lassen Sie postgres.version weg, oder setzen Sie packages.source auf pgdg</translation>
    </message>
    <message>
        <source>%1 does not ship TimescaleDB</source>
        <translation>%1 hat in seinen eigenen Paketen kein TimescaleDB</translation>
    </message>
    <message>
        <source>use Debian 13 or Ubuntu 26.04, set packages.source to pgdg (or to custom, with a repository that provides TimescaleDB), or remove timescaledb from postgres.extensions</source>
        <translation>verwenden Sie Debian 13 oder Ubuntu 26.04, setzen Sie packages.source auf pgdg (oder auf custom, mit einem Repository, das TimescaleDB enthält), oder entfernen Sie timescaledb aus postgres.extensions</translation>
    </message>
    <message>
        <source>this operating system is not supported</source>
        <translation>dieses Betriebssystem wird nicht unterstützt</translation>
    </message>
    <message>
        <source>%1 is not supported</source>
        <translation>%1 wird nicht unterstützt</translation>
    </message>
    <message>
        <source>supported systems: %1</source>
        <translation>unterstützt werden %1</translation>
    </message>
</context>
<context>
    <name>howdah::Preflight</name>
    <message>
        <source>could not determine which file system contains %1</source>
        <translation>der Host sagt nicht, auf welchem Dateisystem %1 liegt</translation>
    </message>
    <message>
        <source>%1 is on %2, which is mounted read-only</source>
        <translation>%1 liegt auf %2, das schreibgeschützt eingehängt ist</translation>
    </message>
    <message>
        <source>mount the file system read-write on every PostgreSQL host</source>
        <translation>hängen Sie es für jeden PostgreSQL-Host beschreibbar ein</translation>
    </message>
    <message>
        <source>%1 is on the local file system %2 (%3): other members cannot read backups taken here, and losing the host loses its backups</source>
        <translation>%1 liegt auf der eigenen Platte %2 des Hosts (%3): die anderen Mitglieder sehen ein Backup von hier nicht, und es geht mit dem Host verloren</translation>
    </message>
    <message>
        <source>mount the same network file system at that path on every PostgreSQL host, or use S3</source>
        <translation>hängen Sie dort auf jedem PostgreSQL-Host dasselbe Netzwerk-Dateisystem ein, oder nehmen Sie S3</translation>
    </message>
    <message>
        <source>%1 will be created on %2 (%3)</source>
        <translation>%1 wird auf %2 angelegt (%3)</translation>
    </message>
    <message>
        <source>%1 exists on %2 (%3)</source>
        <translation>%1 ist vorhanden, auf %2 (%3)</translation>
    </message>
    <message>
        <source>bucket %1 is not available at %2%3</source>
        <translation>der Bucket %1 liegt nicht unter %2%3</translation>
    </message>
    <message>
        <source>; its endpoint is %1</source>
        <translation>, sondern unter %1</translation>
    </message>
    <message>
        <source>set backup.s3.endpoint and backup.s3.region to the bucket&apos;s endpoint and region</source>
        <translation>setzen Sie backup.s3.endpoint und backup.s3.region auf die Werte des Buckets</translation>
    </message>
    <message>
        <source>bucket %1 is in region %2, not %3</source>
        <translation>der Bucket %1 liegt in der Region %2, nicht in %3</translation>
    </message>
    <message>
        <source>set backup.s3.region to %1%2</source>
        <translation>setzen Sie backup.s3.region auf %1%2</translation>
    </message>
    <message>
        <source>, and use that region&apos;s endpoint</source>
        <translation> und den Endpunkt auf den dieser Region</translation>
    </message>
    <message>
        <source> (%1 min %2)</source>
        <translation> (sie geht %1 min %2)</translation>
    </message>
    <message>
        <source>behind</source>
        <translation>nach</translation>
    </message>
    <message>
        <source>ahead</source>
        <translation>vor</translation>
    </message>
    <message>
        <source>the clock on %1 differs too much from the S3 server&apos;s clock%2</source>
        <translation>die Uhr von %1 weicht zu weit von der des S3-Servers ab%2</translation>
    </message>
    <message>
        <source>correct the clock and enable time synchronization (os.time_sync)</source>
        <translation>stellen Sie die Uhr, und lassen Sie sie von einem Zeitdienst abgleichen (os.time_sync)</translation>
    </message>
    <message>
        <source>the S3 server does not recognize the access key</source>
        <translation>der S3-Server kennt den Access Key nicht</translation>
    </message>
    <message>
        <source>correct the secret backup/s3-key; the key may have been deleted or may belong to another provider</source>
        <translation>berichtigen Sie backup/s3-key bei den Geheimnissen; wurde der Schlüssel gelöscht, oder gehört er zu einem anderen Anbieter?</translation>
    </message>
    <message>
        <source>the secret key does not match the access key</source>
        <translation>der Secret Key passt nicht zum Access Key</translation>
    </message>
    <message>
        <source>correct the secret backup/s3-key-secret</source>
        <translation>berichtigen Sie backup/s3-key-secret bei den Geheimnissen</translation>
    </message>
    <message>
        <source>the S3 credentials are temporary (%1)</source>
        <translation>die Schlüssel gelten nur vorübergehend (%1)</translation>
    </message>
    <message>
        <source>use long-term access keys, or set backup.s3.credentials to instance-role</source>
        <translation>Backups brauchen dauerhafte Schlüssel, oder backup.s3.credentials: instance-role</translation>
    </message>
    <message>
        <source>bucket %1 does not exist at %2</source>
        <translation>unter %2 gibt es keinen Bucket %1</translation>
    </message>
    <message>
        <source>create the bucket (Howdah does not create buckets) or correct backup.s3.bucket; a self-hosted S3 server may need uri_style: path</source>
        <translation>legen Sie ihn an (Howdah tut es nicht), oder berichtigen Sie backup.s3.bucket; ist bei einem eigenen S3-Server uri_style: path gemeint?</translation>
    </message>
    <message>
        <source>the credentials are valid, but access to bucket %1 was denied</source>
        <translation>die Schlüssel sind gültig, dürfen das im Bucket %1 aber nicht</translation>
    </message>
    <message>
        <source>the access policy must allow s3:PutObject, s3:GetObject and s3:DeleteObject under the backup path, and s3:ListBucket on the bucket</source>
        <translation>seine Richtlinie muss s3:PutObject, s3:GetObject und s3:DeleteObject unterhalb des Pfads erlauben, und s3:ListBucket für den Bucket</translation>
    </message>
    <message>
        <source>the S3 server is out of space (%1)</source>
        <translation>der S3-Server hat keinen Platz mehr (%1)</translation>
    </message>
    <message>
        <source>free up space on the server, or raise the bucket&apos;s quota</source>
        <translation>schaffen Sie dort Platz, oder erhöhen Sie die Quota des Buckets</translation>
    </message>
    <message>
        <source>%1 returned HTTP %2, which is not an S3 response</source>
        <translation>%1 antwortet mit HTTP %2 und spricht nicht S3</translation>
    </message>
    <message>
        <source>check that the endpoint is the S3 API (not a console or a proxy) and that its port is %1</source>
        <translation>ist es der Endpunkt der S3-API (nicht der einer Konsole oder eines Proxys), und ist sein Port %1?</translation>
    </message>
    <message>
        <source>the S3 server returned error %1: %2</source>
        <translation>der S3-Server lehnt mit %1 ab: %2</translation>
    </message>
    <message>
        <source>this is a server-side error; try again later</source>
        <translation>der Server selbst ist gestört; prüfen Sie später noch einmal</translation>
    </message>
    <message>
        <source>the certificate of %1 has expired, or the clock on %2 is wrong</source>
        <translation>das Zertifikat von %1 ist abgelaufen, oder die Uhr von %2 geht falsch</translation>
    </message>
    <message>
        <source>renew the server&apos;s certificate, or correct the host&apos;s clock</source>
        <translation>erneuern Sie das Zertifikat; vergleichen Sie die Uhren</translation>
    </message>
    <message>
        <source>the certificate of %1 does not match the host name</source>
        <translation>das Zertifikat von %1 gilt für einen anderen Namen</translation>
    </message>
    <message>
        <source>set backup.s3.uri_style to path, or use a certificate for *.%1</source>
        <translation>setzen Sie backup.s3.uri_style auf path, oder nehmen Sie ein Zertifikat für *.%1</translation>
    </message>
    <message>
        <source>set backup.s3.endpoint to the host name in the certificate</source>
        <translation>setzen Sie backup.s3.endpoint auf den Namen, der im Zertifikat steht</translation>
    </message>
    <message>
        <source>%1 does not trust the certificate of %2</source>
        <translation>%1 vertraut dem Zertifikat von %2 nicht</translation>
    </message>
    <message>
        <source>set backup.s3.ca_file to the issuing CA&apos;s certificate, or check that ca-certificates is installed on the host</source>
        <translation>setzen Sie backup.s3.ca_file auf das Zertifikat seiner Zertifizierungsstelle; ist ca-certificates auf dem Host installiert?</translation>
    </message>
    <message>
        <source>the certificate was not issued by the CA in %1</source>
        <translation>%1 ist nicht die Zertifizierungsstelle, die es ausgestellt hat</translation>
    </message>
    <message>
        <source>could not load the CA certificate in %1</source>
        <translation>das Zertifikat der Zertifizierungsstelle in %1 ist nicht verwendbar</translation>
    </message>
    <message>
        <source>use a PEM file (-----BEGIN CERTIFICATE-----)</source>
        <translation>es muss eine PEM-Datei sein: -----BEGIN CERTIFICATE-----</translation>
    </message>
    <message>
        <source>%1 could not resolve the host name %2</source>
        <translation>%1 kennt den Namen %2 nicht</translation>
    </message>
    <message>
        <source>correct backup.s3.endpoint or the host&apos;s DNS configuration; if the server has no per-bucket host names, set backup.s3.uri_style to path</source>
        <translation>berichtigen Sie backup.s3.endpoint, oder setzen Sie backup.s3.uri_style auf path, wenn der Server keine Namen für Buckets hat; sonst liegt es am DNS des Hosts</translation>
    </message>
    <message>
        <source>correct backup.s3.endpoint or the host&apos;s DNS configuration</source>
        <translation>berichtigen Sie backup.s3.endpoint oder das DNS des Hosts</translation>
    </message>
    <message>
        <source>the connection from %2 to %1 timed out</source>
        <translation>%1 antwortet %2 nicht</translation>
    </message>
    <message>
        <source>allow TCP port %1 from the PostgreSQL hosts to the S3 server; backups do not use a proxy</source>
        <translation>erlauben Sie TCP %1 von den PostgreSQL-Hosts dorthin; Backups benutzen keinen Proxy</translation>
    </message>
    <message>
        <source>%1 refused the connection</source>
        <translation>%1 lehnt die Verbindung ab</translation>
    </message>
    <message>
        <source>check that the S3 server is running and listening on port %1</source>
        <translation>läuft der S3-Server, und ist sein Port %1?</translation>
    </message>
    <message>
        <source>%1 has no route to %2</source>
        <translation>%1 hat keine Route zu %2</translation>
    </message>
    <message>
        <source>make the S3 server reachable from the PostgreSQL hosts</source>
        <translation>die PostgreSQL-Hosts müssen den S3-Server erreichen</translation>
    </message>
    <message>
        <source>%1 does not accept TLS connections</source>
        <translation>%1 spricht kein TLS</translation>
    </message>
    <message>
        <source>backups always use TLS: set backup.s3.port to the server&apos;s TLS port</source>
        <translation>Backups benutzen immer TLS: setzen Sie backup.s3.port auf den TLS-Port des Servers</translation>
    </message>
    <message>
        <source>%1 could not communicate with %2: %3</source>
        <translation>%1 kann nicht mit %2 sprechen: %3</translation>
    </message>
    <message>
        <source>unknown error</source>
        <translation>ohne Angabe eines Grundes</translation>
    </message>
    <message>
        <source>%1 has no curl, python3 or openssl to test the bucket with; access is verified when the stanza is created</source>
        <translation>%1 hat weder curl noch python3 noch openssl, um den Bucket zu fragen; das Anlegen der Stanza wird es zeigen</translation>
    </message>
    <message>
        <source>versioning is disabled on bucket %1: an attacker who compromises a member can delete all backups</source>
        <translation>der Bucket %1 bewahrt keine Versionen auf: wer in ein Mitglied eindringt, kann alle Backups löschen</translation>
    </message>
    <message>
        <source>enable versioning on the bucket; see the manual for the permissions that the access key needs</source>
        <translation>schalten Sie seine Versionierung ein; die Rechte für den Schlüssel stehen im Handbuch auf der Seite „Backups“</translation>
    </message>
    <message>
        <source>the access key can delete object versions in bucket %1: an attacker who compromises a member can delete all backups</source>
        <translation>der Schlüssel darf Versionen im Bucket %1 löschen: wer in ein Mitglied eindringt, kann alle Backups löschen</translation>
    </message>
    <message>
        <source>revoke s3:DeleteObjectVersion from the access key; pgBackRest does not need it</source>
        <translation>entziehen Sie dem Schlüssel s3:DeleteObjectVersion; pgBackRest braucht es nicht</translation>
    </message>
    <message>
        <source>bucket %1 keeps deleted objects as versions, which the access key cannot delete</source>
        <translation>was im Bucket %1 gelöscht wird, bleibt dort als Version, die der Schlüssel nicht löschen kann</translation>
    </message>
    <message>
        <source>writing to bucket %1</source>
        <translation>Schreiben in den Bucket %1</translation>
    </message>
    <message>
        <source>reading from bucket %1</source>
        <translation>Lesen aus dem Bucket %1</translation>
    </message>
    <message>
        <source>the test object differs from the data that was written</source>
        <translation>was eben geschrieben wurde, kommt beim Lesen anders zurück</translation>
    </message>
    <message>
        <source>check that the endpoint is a single object store with no cache in front of it</source>
        <translation>ist es ein einziger Speicher, und steht kein Cache davor?</translation>
    </message>
    <message>
        <source>listing bucket %1</source>
        <translation>Auflisten des Buckets %1</translation>
    </message>
    <message>
        <source>deleting %1 from bucket %2 (the object was left behind)</source>
        <translation>Löschen von %1 aus dem Bucket %2, wo es liegen bleibt</translation>
    </message>
    <message>
        <source>can write, read, list and delete objects in bucket %1 at %2</source>
        <translation>schreibt, liest, listet und löscht im Bucket %1 unter %2</translation>
    </message>
    <message>
        <source>bucket %1 is accessed with the instance role; access is verified when the stanza is created</source>
        <translation>der Bucket %1 wird mit der Rolle der Instanz benutzt; das Anlegen der Stanza wird es zeigen</translation>
    </message>
    <message>
        <source>the access keys for bucket %1 are not in the secret store</source>
        <translation>die Schlüssel des Buckets %1 sind nicht bei den Geheimnissen</translation>
    </message>
    <message>
        <source>add backup/s3-key and backup/s3-key-secret to the secret store (--secrets FILE)</source>
        <translation>legen Sie dort backup/s3-key und backup/s3-key-secret ab (--secrets DATEI)</translation>
    </message>
    <message>
        <source>ahead of</source>
        <translation>vor</translation>
    </message>
    <message>
        <source>run timedatectl to find out why %1 is not synchronizing the clock</source>
        <translation>sehen Sie nach, warum %1 sie nicht abgleicht: timedatectl</translation>
    </message>
    <message>
        <source>clock is %1 %2 the clock on %3</source>
        <translation>die Uhr geht gegenüber der von %3 um %1 %2</translation>
    </message>
    <message>
        <source>clock is in sync with the other hosts (%1 %2 this computer)</source>
        <translation>die Uhr stimmt mit den anderen Hosts überein (geht gegenüber der dieses Computers um %1 %2)</translation>
    </message>
    <message>
        <source>clock is in sync with the other hosts</source>
        <translation>die Uhr stimmt mit den anderen Hosts überein</translation>
    </message>
    <message>
        <source>runs in a container, which uses the clock of its host machine</source>
        <translation>ein Container: die Uhr stellt sein Rechner</translation>
    </message>
    <message>
        <source>no time synchronization service yet; the deployment will install one</source>
        <translation>noch kein Zeitdienst; der Rollout installiert einen</translation>
    </message>
    <message>
        <source>no time synchronization service is running</source>
        <translation>nichts gleicht die Uhr ab</translation>
    </message>
    <message>
        <source>enable os.time_sync, or run your own NTP service</source>
        <translation>setzen Sie os.time_sync, oder betreiben Sie einen eigenen Zeitdienst</translation>
    </message>
    <message>
        <source>%1 is running but has not synchronized the clock</source>
        <translation>%1 läuft, hat die Uhr aber nicht abgeglichen</translation>
    </message>
    <message>
        <source>check that the host can reach its NTP servers (UDP port 123)</source>
        <translation>erreicht er seine Server? UDP-Port 123</translation>
    </message>
    <message>
        <source>clock is synchronized by %1</source>
        <translation>%1 gleicht die Uhr ab</translation>
    </message>
    <message>
        <source>allow the SSH user to run all commands with sudo</source>
        <translation>der angemeldete Benutzer muss jeden Befehl mit sudo ausführen dürfen</translation>
    </message>
    <message>
        <source>run howdahctl ping to test only the SSH login</source>
        <translation>howdahctl ping prüft nur die Anmeldung</translation>
    </message>
    <message>
        <source>reachable at %1; commands run as root</source>
        <translation>antwortet unter %1, und Befehle laufen als root</translation>
    </message>
    <message>
        <source>not contacted</source>
        <translation>wurde nicht gefragt</translation>
    </message>
    <message>
        <source>… (%1 in total)</source>
        <translation>… (insgesamt %1)</translation>
    </message>
    <message>
        <source>; also add these rules to the file that is loaded at boot</source>
        <translation>; und dasselbe in die Datei, die beim Start des Hosts geladen wird</translation>
    </message>
    <message>
        <source>security.firewall is set to leave</source>
        <translation>security.firewall auf leave steht</translation>
    </message>
    <message>
        <source>its rules are managed by iptables, which Howdah does not modify</source>
        <translation>ihre Regeln zu iptables gehören und Howdah dort nichts einträgt</translation>
    </message>
    <message>
        <source>neither nftables.service nor another known service loads its rules at boot</source>
        <translation>nichts Bekanntes ihre Regeln beim Start des Hosts lädt (nftables.service tut es nicht)</translation>
    </message>
    <message>
        <source>%1 allows all required connections</source>
        <translation>%1 lässt alle herein, die hereinmüssen</translation>
    </message>
    <message>
        <source>firewall %1 is active; the deployment will allow %2</source>
        <translation>%1 ist aktiv; der Rollout lässt herein: %2</translation>
    </message>
    <message>
        <source>firewall %1 is active and will not be changed, because %2; it has no rule for this cluster that allows %3</source>
        <translation>%1 ist aktiv und bleibt unverändert, weil %2; keine Regel dieses Clusters lässt herein: %3</translation>
    </message>
    <message>
        <source>unless other rules allow these connections, run: %1</source>
        <translation>falls keine anderen Regeln sie hereinlassen: %1</translation>
    </message>
    <message>
        <source>%1 and %2 are the same machine</source>
        <translation>%1 und %2 sind derselbe Rechner</translation>
    </message>
    <message>
        <source>correct the address of one of the two hosts; each host must be a separate machine</source>
        <translation>berichtigen Sie die Adresse eines der beiden; ein Mitglied braucht einen eigenen Rechner</translation>
    </message>
    <message>
        <source>has the same machine-id as %1: DHCP may assign the same address to cloned machines</source>
        <translation>hat dieselbe machine-id wie %1: geklonte Images können per DHCP dieselbe Adresse bekommen</translation>
    </message>
    <message>
        <source>run rm /etc/machine-id &amp;&amp; systemd-machine-id-setup, then reboot the host</source>
        <translation>rm /etc/machine-id &amp;&amp; systemd-machine-id-setup, dann den Host neu starten</translation>
    </message>
    <message>
        <source>address %1 is assigned to this host</source>
        <translation>%1 ist seine eigene Adresse</translation>
    </message>
    <message>
        <source>%1 is not one of this host&apos;s addresses (%2)</source>
        <translation>%1 ist keine seiner Adressen (%2)</translation>
    </message>
    <message>
        <source>if the host is behind NAT, set cluster_address to the address of its network interface</source>
        <translation>setzen Sie hinter einem NAT cluster_address auf die Adresse, die der Host selbst hat</translation>
    </message>
    <message>
        <source>, so etcd cannot listen on it</source>
        <translation>, und etcd kann dort nicht lauschen</translation>
    </message>
    <message>
        <source>address %1 belongs to %2</source>
        <translation>%1 ist eine Adresse von %2</translation>
    </message>
    <message>
        <source>correct the address of %1 in the project</source>
        <translation>berichtigen Sie im Projekt die Adresse von %1</translation>
    </message>
    <message>
        <source>refused the connection</source>
        <translation>lehnt die Verbindung ab</translation>
    </message>
    <message>
        <source>is not responding</source>
        <translation>antwortet nicht</translation>
    </message>
    <message>
        <source>is unreachable (no route to host)</source>
        <translation>ist über keine Route erreichbar</translation>
    </message>
    <message>
        <source>could not be resolved</source>
        <translation>ist ein Name, den der Host nicht kennt</translation>
    </message>
    <message>
        <source>was not tested: %1</source>
        <translation>wurde nicht getestet: %1</translation>
    </message>
    <message>
        <source>the apt proxy %1</source>
        <translation>der Proxy von apt (%1)</translation>
    </message>
    <message>
        <source>cannot download packages from %1: %2 %3</source>
        <translation>von %1 lassen sich keine Pakete holen: %2 %3</translation>
    </message>
    <message>
        <source>fix the proxy, or correct its setting in /etc/apt/apt.conf.d</source>
        <translation>berichtigen Sie den Proxy oder seine Einstellung in /etc/apt/apt.conf.d</translation>
    </message>
    <message>
        <source>make the source reachable from the host, remove it from /etc/apt, or set a proxy (Acquire::http::Proxy in /etc/apt/apt.conf.d)</source>
        <translation>geben Sie dem Host Zugang dorthin, entfernen Sie die Quelle aus /etc/apt, oder setzen Sie einen Proxy (Acquire::http::Proxy in /etc/apt/apt.conf.d)</translation>
    </message>
    <message>
        <source>can reach %1%2</source>
        <translation>erreicht %1%2</translation>
    </message>
    <message>
        <source> (through the apt proxy)</source>
        <translation> (über den Proxy von apt)</translation>
    </message>
    <message>
        <source>apt auto-detects the proxy for %1</source>
        <translation>den Proxy für %1 findet apt selbst</translation>
    </message>
    <message>
        <source>no package source uses the network</source>
        <translation>keine Paketquelle wird über das Netz geholt</translation>
    </message>
    <message>
        <source>all packages are installed (%1)</source>
        <translation>alle Pakete sind installiert (%1)</translation>
    </message>
    <message>
        <source>all packages are available (%1 to install)</source>
        <translation>alle Pakete sind verfügbar (%1 zu installieren)</translation>
    </message>
    <message>
        <source>the host has no package lists yet; the deployment will download them first</source>
        <translation>der Host hat noch keine Paketlisten; der Rollout holt sie zuerst</translation>
    </message>
    <message>
        <source>to verify the packages now, run apt-get update on %1 and repeat the checks</source>
        <translation>um es jetzt zu wissen: apt-get update auf %1, dann noch einmal prüfen</translation>
    </message>
    <message>
        <source>these packages are not available until the deployment adds their source: %1</source>
        <translation>erst verfügbar, wenn der Rollout seine Paketquelle hinzugefügt hat: %1</translation>
    </message>
    <message>
        <source>no package source on the host provides %1</source>
        <translation>keine Paketquelle des Hosts bietet %1</translation>
    </message>
    <message>
        <source>run apt-get update on the host if its package lists are outdated; otherwise add a source that provides %1, or change the project</source>
        <translation>dort apt-get update, wenn die Paketlisten alt sind; sonst fügen Sie die Quelle hinzu, die %1 hat, oder entfernen Sie aus dem Projekt, was fehlt</translation>
    </message>
    <message>
        <source>it</source>
        <translation>es</translation>
    </message>
    <message>
        <source>them</source>
        <translation>sie</translation>
    </message>
    <message>
        <source>the password of role %1 does not match the stored secret</source>
        <translation>die Rolle %1 hat ein anderes Passwort als das bei den Geheimnissen</translation>
    </message>
    <message>
        <source>store the current password as secret &quot;%1&quot;, or set a new one by running howdahctl rotate with that secret name</source>
        <translation>tragen Sie ihr Passwort dort als „%1“ ein; oder geben Sie ihr ein neues: howdahctl rotate mit diesem Namen</translation>
    </message>
    <message>
        <source>%1 is using port %2</source>
        <translation>%1 hat Port %2</translation>
    </message>
    <message>
        <source>%1 starts at boot and uses port %2</source>
        <translation>%1 startet mit dem Host und nimmt Port %2</translation>
    </message>
    <message>
        <source>the deployment stops and disables that server; its data is kept</source>
        <translation>ein Rollout hält ihn an und lässt ihn nicht wieder starten; seine Daten bleiben</translation>
    </message>
    <message>
        <source>the deployment disables that server; its data is kept</source>
        <translation>ein Rollout lässt ihn nicht mehr starten; seine Daten bleiben</translation>
    </message>
    <message>
        <source>the deployment DESTROYS %1</source>
        <translation>ein Rollout ZERSTÖRT: %1</translation>
    </message>
    <message>
        <source>disks.allow_wipe permits erasing this disk; remove the entry to keep the data</source>
        <translation>disks.allow_wipe erlaubt es; entfernen Sie die Erlaubnis, wenn das nicht gemeint ist</translation>
    </message>
    <message>
        <source>the deployment does not conflict with existing data, servers or disks</source>
        <translation>keine fremden Daten, Server oder Platten sind im Weg</translation>
    </message>
    <message>
        <source>port %1 (%2) is in use by %3</source>
        <translation>Port %1 (%2) ist von %3 belegt</translation>
    </message>
    <message>
        <source>another process</source>
        <translation>einem anderen Prozess</translation>
    </message>
    <message>
        <source>stop the process (find it with ss -ltnp &apos;sport = :%1&apos;), or set %2 to another port</source>
        <translation>beenden Sie ihn (ss -ltnp &apos;sport = :%1&apos; zeigt ihn), oder setzen Sie %2 auf einen anderen Port</translation>
    </message>
    <message>
        <source>%1 free</source>
        <translation>%1 frei</translation>
    </message>
    <message>
        <source>%1 in use by this cluster</source>
        <translation>%1 von diesem Cluster bedient</translation>
    </message>
    <message>
        <source>could not open a test listener on the target host (%1)</source>
        <translation>der Port ließ sich dort nicht öffnen (%1)</translation>
    </message>
    <message>
        <source>not connected to the host</source>
        <translation>es gibt keine Verbindung zum Host</translation>
    </message>
    <message>
        <source>the connection test exited with code %1</source>
        <translation>der Versuch endete mit Status %1</translation>
    </message>
    <message>
        <source>bash is not installed on the host</source>
        <translation>der Host hat keine bash</translation>
    </message>
    <message>
        <source>the connection test returned no result (%1)</source>
        <translation>es kam kein Ergebnis (%1)</translation>
    </message>
    <message>
        <source>no PostgreSQL host is reachable to test the bucket from</source>
        <translation>kein PostgreSQL-Host hat geantwortet, der den Bucket fragen könnte</translation>
    </message>
    <message>
        <source>connections were not tested because the host is unreachable</source>
        <translation>seine Verbindungen wurden nicht getestet, weil er nicht geantwortet hat</translation>
    </message>
    <message>
        <source>canceled; nothing was changed</source>
        <translation>abgebrochen; nichts wurde geändert</translation>
    </message>
    <message>
        <source>port %1</source>
        <translation>Port %1</translation>
    </message>
    <message>
        <source>ports %1</source>
        <translation>Ports %1</translation>
    </message>
    <message>
        <source>allow TCP port %1 from %2 to %3</source>
        <translation>erlauben Sie TCP %1 von %2 zu %3</translation>
    </message>
    <message>
        <source>allow TCP port %1 from %2 on %3</source>
        <translation>erlauben Sie TCP %1 von %2 auf %3</translation>
    </message>
    <message>
        <source>%1 currently blocks %2 with %3; the deployment will allow the connection</source>
        <translation>%1 ist auf %2 jetzt durch die eigene Firewall gesperrt (%3); der Rollout öffnet sie</translation>
    </message>
    <message>
        <source>can reach %1 on %2</source>
        <translation>erreicht %1 auf %2</translation>
    </message>
    <message>
        <source>%1 is not responding on %2: packets are being dropped</source>
        <translation>%1 antwortet nicht auf %2: Pakete werden unterwegs verworfen</translation>
    </message>
    <message>
        <source>, both in the host firewall (nft, ufw, firewalld) and in any network firewall (security groups)</source>
        <translation>, in dessen eigener Firewall (nft, ufw, firewalld) und in jeder dazwischen (Security Groups)</translation>
    </message>
    <message>
        <source>%1 refuses connections on %2</source>
        <translation>%1 lehnt Verbindungen auf %2 ab</translation>
    </message>
    <message>
        <source>check the endpoint&apos;s host name and port, and that the service is running</source>
        <translation>stimmen Name und Port des Endpunkts, und läuft der Dienst?</translation>
    </message>
    <message>
        <source>the service is running but not listening on %1, or a firewall is rejecting the connection: %2</source>
        <translation>der Dienst läuft und lauscht nicht unter %1, oder eine Firewall lehnt ab: %2</translation>
    </message>
    <message>
        <source>the port has a listener, so a firewall is rejecting the connection: %1</source>
        <translation>dort hat etwas gelauscht, also lehnt eine Firewall ab: %1</translation>
    </message>
    <message>
        <source>no route to %1 on %2</source>
        <translation>keine Route zu %1 für %2</translation>
    </message>
    <message>
        <source>check that %1 can reach the network of that address; if a firewall is the cause, %2</source>
        <translation>liegt diese Adresse in einem Netz, das %1 erreicht? Auch eine Firewall kann so antworten: %2</translation>
    </message>
    <message>
        <source>could not resolve the host name %1</source>
        <translation>%1 ist hier nicht bekannt</translation>
    </message>
    <message>
        <source>correct the name or this host&apos;s DNS configuration (/etc/resolv.conf); a self-hosted S3 server may need uri_style: path</source>
        <translation>berichtigen Sie den Namen oder das DNS dieses Hosts (/etc/resolv.conf); ist bei einem eigenen S3-Server uri_style: path gemeint?</translation>
    </message>
    <message>
        <source>set cluster_address of %1 to its IP address, or make the name resolvable on %2</source>
        <translation>setzen Sie cluster_address von %1 auf seine Adresse, oder machen Sie den Namen auf %2 bekannt</translation>
    </message>
    <message>
        <source>connections to %1 on %2 are answered by a different machine</source>
        <translation>was unter %1 auf %2 antwortet, ist nicht dieser Host</translation>
    </message>
    <message>
        <source>check whether another machine has the address %1 or a proxy intercepts the connection</source>
        <translation>hat ein anderer Rechner die Adresse %1, oder steht ein Proxy dazwischen?</translation>
    </message>
    <message>
        <source>the connection to %1 on %2 was not tested: %3</source>
        <translation>%1 auf %2 nicht getestet: %3</translation>
    </message>
    <message>
        <source>%1 free on %2</source>
        <translation>%1 frei auf %2</translation>
    </message>
    <message>
        <source>could not determine the free space on %1</source>
        <translation>der Host sagt nicht, wie viel Platz %1 hat</translation>
    </message>
    <message>
        <source>%1 is mounted read-only</source>
        <translation>%1 ist schreibgeschützt eingehängt</translation>
    </message>
    <message>
        <source>check dmesg for the cause, then run mount -o remount,rw %1</source>
        <translation>der Grund steht in dmesg; mount -o remount,rw %1</translation>
    </message>
    <message>
        <source>only %1; %2 %3</source>
        <translation>nur %1; %2 %3</translation>
    </message>
    <message>
        <source>free up space, or use a larger disk</source>
        <translation>schaffen Sie dort Platz, oder geben Sie ihm eine größere Platte</translation>
    </message>
    <message>
        <source>the packages need</source>
        <translation>die Pakete brauchen</translation>
    </message>
    <message>
        <source>the required minimum is</source>
        <translation>frei bleiben sollten mindestens</translation>
    </message>
    <message>
        <source>could not list the host&apos;s file systems</source>
        <translation>der Host nennt seine Dateisysteme nicht</translation>
    </message>
    <message>
        <source>device %1 for %2 has a size of only %3</source>
        <translation>%1 für %2 hat nur %3</translation>
    </message>
    <message>
        <source>use a device of at least %1</source>
        <translation>nehmen Sie ein Gerät mit mindestens %1</translation>
    </message>
    <message>
        <source>%1 (%2) for %3</source>
        <translation>%1 mit %2 für %3</translation>
    </message>
    <message>
        <source>the data directory needs at least</source>
        <translation>die Daten brauchen mindestens</translation>
    </message>
    <message>
        <source>%1 of memory, %2 cores</source>
        <translation>%1 Speicher, %2 CPU</translation>
    </message>
    <message>
        <source>could not determine the host&apos;s memory size</source>
        <translation>der Host sagt nicht, wie viel Speicher er hat</translation>
    </message>
    <message>
        <source>not enough memory for PostgreSQL and Patroni (%1)</source>
        <translation>%1: zu wenig für PostgreSQL mit Patroni</translation>
    </message>
    <message>
        <source>provide at least 512 MiB, and 2 GiB or more for production</source>
        <translation>geben Sie ihm mindestens 512 MiB; 2 GiB und mehr für den echten Betrieb</translation>
    </message>
    <message>
        <source>low memory (%1)</source>
        <translation>%1: das ist wenig</translation>
    </message>
    <message>
        <source>provide at least 512 MiB</source>
        <translation>geben Sie ihm mindestens 512 MiB</translation>
    </message>
    <message>
        <source>a reboot is pending; the deployment will reboot the host</source>
        <translation>wartet auf einen Neustart, den der Rollout ausführt</translation>
    </message>
    <message>
        <source>a reboot has been pending since the last upgrade</source>
        <translation>wartet seit der letzten Aktualisierung auf einen Neustart</translation>
    </message>
    <message>
        <source>reboot the host before putting it into service, or enable os.upgrade and os.allow_reboot</source>
        <translation>starten Sie ihn neu, bevor er in Betrieb geht, oder setzen Sie os.upgrade und os.allow_reboot</translation>
    </message>
    <message>
        <source>%1 is in use by %2</source>
        <translation>%1 wird von %2 benutzt</translation>
    </message>
    <message>
        <source>the deployment waits up to 10 minutes for that process to finish</source>
        <translation>der Rollout wartet darauf bis zu zehn Minuten</translation>
    </message>
    <message>
        <source>%1 is idle</source>
        <translation>%1 ist frei</translation>
    </message>
    <message>
        <source>timed out waiting for the test listener on %1</source>
        <translation>der Listener auf %1 war nicht rechtzeitig bereit</translation>
    </message>
    <message>
        <source>%1 needs python3 or perl to open a test listener</source>
        <translation>%1 hat weder python3 noch perl, um einen Port zu öffnen</translation>
    </message>
    <message>
        <source>the test listener on %1 exited with code %2</source>
        <translation>der Listener auf %1 endete mit Status %2</translation>
    </message>
    <message>
        <source>could not run %1</source>
        <translation>%1 lässt sich nicht ausführen</translation>
    </message>
    <message>
        <source>PostgreSQL would not start: %1</source>
        <translation>PostgreSQL würde nicht starten: %1</translation>
    </message>
    <message>
        <source>correct postgres.parameters.%1</source>
        <translation>berichtigen Sie postgres.parameters.%1</translation>
    </message>
    <message>
        <source>the installed server accepts all parameters in the project (%1)</source>
        <translation>der installierte Server liest jeden Parameter des Projekts (%1)</translation>
    </message>
    <message>
        <source>%1 is not a PostgreSQL parameter; Patroni ignores it</source>
        <translation>PostgreSQL hat keinen Parameter %1: Patroni lässt ihn weg</translation>
    </message>
    <message>
        <source>remove postgres.parameters.%1, or correct its name</source>
        <translation>entfernen Sie postgres.parameters.%1, oder berichtigen Sie den Namen</translation>
    </message>
    <message>
        <source>dnf cannot install the packages: %1</source>
        <translation>dnf kann sie nicht installieren: %1</translation>
    </message>
    <message>
        <source>fix the host&apos;s package sources (/etc/yum.repos.d), or configure another one with packages.source: custom</source>
        <translation>die Paketquellen des Hosts berichtigen (/etc/yum.repos.d), oder mit packages.source: custom eine andere nennen</translation>
    </message>
    <message>
        <source>this host has %1 but %2 has %3, and these versions sort text differently in locale %4: after a switchover or failover, index scans can miss existing rows</source>
        <translation>hat %1 und %2 hat %3; beide sortieren Texte in %4 verschieden: Führt das andere Mitglied, können Indizes vorhandene Zeilen übersehen</translation>
    </message>
    <message>
        <source>use the same operating system release on all members, then run REINDEX DATABASE on the leader</source>
        <translation>alle Mitglieder auf ein Release bringen, danach REINDEX DATABASE auf dem Leader</translation>
    </message>
    <message>
        <source>the package directory contains all required packages (%1 to install)</source>
        <translation>der Ordner hat Pakete zum Installieren (%1)</translation>
    </message>
    <message>
        <source>missing from the package directory: %1</source>
        <translation>dem Ordner fehlt das Paket %1</translation>
    </message>
    <message>
        <source>add the missing packages and their dependencies to %1</source>
        <translation>es nach %1 legen, mit allem, was es braucht</translation>
    </message>
    <message>
        <source>the deployment %1</source>
        <translation>ein Rollout %1</translation>
    </message>
    <message>
        <source>listen on %1 for at most 20 seconds</source>
        <translation>höchstens 20 Sekunden auf %1 lauschen</translation>
    </message>
    <message>
        <source>stop the test listener (process %1)</source>
        <translation>das Lauschen beenden, Prozess %1</translation>
    </message>
    <message>
        <source>connect to %1</source>
        <translation>mit %1 verbinden</translation>
    </message>
    <message>
        <source>validate the project&apos;s parameters with postgres -C</source>
        <translation>postgres -C: die Parameter des Projekts lesen</translation>
    </message>
    <message>
        <source>lifecycle rule &quot;%1&quot; deletes or archives the backups regardless of their age</source>
        <translation>die Lifecycle-Regel „%1“ löscht oder archiviert die Backups unabhängig von ihrem Alter</translation>
    </message>
    <message>
        <source>lifecycle rule &quot;%1&quot; deletes or archives backup files after %2 days; backup.retain_days is %3</source>
        <translation>die Lifecycle-Regel „%1“ löscht oder archiviert Backup-Dateien nach %2 Tagen; backup.retain_days ist %3</translation>
    </message>
    <message>
        <source>exclude %1 from the lifecycle rule, or limit the rule to noncurrent versions: pgBackRest expires backups itself and needs some files indefinitely</source>
        <translation>nehmen Sie %1 von der Regel aus, oder beschränken Sie sie auf nicht aktuelle Versionen: pgBackRest entfernt abgelaufene Backups selbst und braucht manche Dateien unbegrenzt</translation>
    </message>
    <message>
        <source>could not read the lifecycle rules of bucket %1</source>
        <translation>die Lifecycle-Regeln des Buckets %1 lassen sich nicht lesen</translation>
    </message>
    <message>
        <source>grant s3:GetLifecycleConfiguration to the access key, or verify that no lifecycle rule deletes current objects in %1</source>
        <translation>geben Sie dem Schlüssel s3:GetLifecycleConfiguration, oder prüfen Sie, dass keine Regel aktuelle Objekte in %1 löscht</translation>
    </message>
    <message>
        <source>the libraries that the leader uses will be checked after the packages are installed</source>
        <translation>die Bibliotheken des Leaders werden geprüft, nachdem die Pakete installiert sind</translation>
    </message>
    <message>
        <source>no differences from the leader %1</source>
        <translation>kein Unterschied zum Leader %1</translation>
    </message>
    <message>
        <source>pgBackRest cannot read the repository: %1</source>
        <translation>pgBackRest kann das Repository nicht lesen: %1</translation>
    </message>
    <message>
        <source>deploy to restore the pgBackRest configuration; if the error persists, check this host&apos;s instance role and its route to the bucket</source>
        <translation>rollen Sie aus, um seine Konfiguration wiederherzustellen; bleibt der Fehler, prüfen Sie die Instanzrolle dieses Hosts und seine Route zum Bucket</translation>
    </message>
    <message>
        <source>%1 for %2 is instance storage (%3), which is erased when the instance stops</source>
        <translation>%1 für %2 ist Instanzspeicher (%3), der beim Stoppen der Instanz gelöscht wird</translation>
    </message>
    <message>
        <source>Use a persistent volume, unless it is acceptable for every member to lose its data when it stops.</source>
        <translation>Verwenden Sie ein dauerhaftes Volume, außer jedes Mitglied darf beim Stoppen seine Daten verlieren.</translation>
    </message>
    <message>
        <source>the device for %1 is specified as %2, but NVMe device numbers can change after a reboot</source>
        <translation>das Gerät für %1 ist als %2 angegeben, und NVMe-Nummern können sich bei einem Neustart ändern</translation>
    </message>
    <message>
        <source>Use the device&apos;s /dev/disk/by-id path in the project.</source>
        <translation>Verwenden Sie im Projekt seinen Namen in /dev/disk/by-id.</translation>
    </message>
    <message>
        <source>the bucket is encrypted with KMS: allow kms:GenerateDataKey and kms:Decrypt on its key</source>
        <translation>der Bucket ist mit KMS verschlüsselt: Erlauben Sie kms:GenerateDataKey und kms:Decrypt für seinen Schlüssel</translation>
    </message>
</context>
<context>
    <name>howdah::ProjectReader</name>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>a list</source>
        <translation>eine Liste</translation>
    </message>
    <message>
        <source>a map</source>
        <translation>eine Gruppe von Schlüsseln</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is a secret and must not be stored in the project file</source>
        <translation>„%1“ ist ein Geheimnis, und Geheimnisse gehören nicht in die Projektdatei</translation>
    </message>
    <message>
        <source>Remove the line. Secrets are stored in the keychain or in the file specified with --secrets. If others have seen this file, change the secret.</source>
        <translation>Entfernen Sie die Zeile: Geheimnisse liegen im Schlüsselbund oder in der Datei, die --secrets nennt. Haben andere diese Datei gesehen, ändern Sie das Geheimnis.</translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>a string</source>
        <translation>Text</translation>
    </message>
    <message>
        <source>true or false</source>
        <translation>true oder false</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is out of range: %2</source>
        <translation>„%1“ liegt außerhalb des Bereichs: %2</translation>
    </message>
    <message>
        <source>an integer</source>
        <translation>eine ganze Zahl</translation>
    </message>
    <message>
        <source>a list of maps</source>
        <translation>eine Liste von Gruppen</translation>
    </message>
    <message>
        <source>one of %1</source>
        <translation>eines von %1</translation>
    </message>
    <message>
        <source>unknown key &quot;%1&quot;</source>
        <translation>unbekannter Schlüssel „%1“</translation>
    </message>
    <message>
        <source>Valid keys here: %1.</source>
        <translation>Bekannt sind hier: %1.</translation>
    </message>
    <message>
        <source>Did you mean &quot;%1&quot;?</source>
        <translation>Meinten Sie „%1“?</translation>
    </message>
    <message>
        <source>&quot;%1&quot; has the YAML tag %2</source>
        <translation>„%1“ hat das Tag %2</translation>
    </message>
    <message>
        <source>YAML tags are not supported; remove the tag.</source>
        <translation>Tags werden nicht unterstützt; entfernen Sie es.</translation>
    </message>
    <message>
        <source>Remove the line to use the default, or write &quot;&quot; for an empty value.</source>
        <translation>Entfernen Sie die Zeile für die Vorgabe, oder schreiben Sie &quot;&quot; für keinen.</translation>
    </message>
    <message>
        <source>Specify a value, or remove the line to use the default.</source>
        <translation>Schreiben Sie einen Wert, oder entfernen Sie die Zeile: Dann gilt die Vorgabe.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be %2; found %3</source>
        <translation>„%1“ verlangt %2; gefunden wurde: %3</translation>
    </message>
    <message>
        <source>Specify the path of the private key file instead.</source>
        <translation>Nennen Sie stattdessen die Datei des privaten Schlüssels.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be one of %2; found %3</source>
        <translation>„%1“ verlangt eines von %2; gefunden wurde: %3</translation>
    </message>
    <message>
        <source>unknown role &quot;%1&quot;</source>
        <translation>unbekannte Rolle „%1“</translation>
    </message>
    <message>
        <source>Valid roles are postgres, etcd and haproxy.</source>
        <translation>Rollen sind postgres, etcd und haproxy.</translation>
    </message>
    <message>
        <source>&quot;backup.retain_full&quot; has been replaced by retain_days</source>
        <translation>retain_days ist an die Stelle von „backup.retain_full“ getreten</translation>
    </message>
    <message>
        <source>Remove the line: it has no effect.</source>
        <translation>Entfernen Sie die Zeile: Sie bewirkt nichts.</translation>
    </message>
    <message>
        <source>Full backups are now retained by age. For equivalent retention, write retain_days: %1.</source>
        <translation>Schreiben Sie retain_days: %1 für dasselbe: Volle Backups werden jetzt nach Tagen aufbewahrt.</translation>
    </message>
    <message>
        <source>A project file begins with &quot;howdah: %1&quot;. Create one with `howdahctl new`.</source>
        <translation>Eine Projektdatei beginnt mit „howdah: %1“; `howdahctl new` schreibt eine.</translation>
    </message>
    <message>
        <source>the file is empty</source>
        <translation>die Datei ist leer</translation>
    </message>
    <message>
        <source>the file is not a YAML map of settings</source>
        <translation>die Datei besteht nicht aus Schlüsseln mit ihren Werten</translation>
    </message>
    <message>
        <source>the key &quot;howdah&quot; is missing</source>
        <translation>der Schlüssel „howdah“ fehlt</translation>
    </message>
    <message>
        <source>&quot;howdah&quot; must be the file format version number</source>
        <translation>„howdah“ muss die Nummer des Formats sein</translation>
    </message>
    <message>
        <source>the file has format version %1, but this version of Howdah supports only up to %2</source>
        <translation>die Datei hat Format %1, und dieses Howdah liest Formate bis %2</translation>
    </message>
    <message>
        <source>Open the file with a newer version of Howdah.</source>
        <translation>Öffnen Sie sie mit einem neueren Howdah.</translation>
    </message>
    <message>
        <source>%1: could not read the file: %2</source>
        <translation>%1: nicht lesbar: %2</translation>
    </message>
    <message>
        <source>%1: could not write the file: %2</source>
        <translation>%1: nicht beschreibbar: %2</translation>
    </message>
    <message>
        <source>The file was not changed.</source>
        <translation>Die Datei ist, wie sie vorher war.</translation>
    </message>
    <message>
        <source>a key must be a string, not a list or a map</source>
        <translation>ein Schlüssel muss ein Wort sein, keine Liste und keine Gruppe</translation>
    </message>
    <message>
        <source>a YAML alias refers to the value that contains it</source>
        <translation>ein Wert enthält sich selbst</translation>
    </message>
    <message>
        <source>the value contains a Unicode noncharacter</source>
        <translation>der Text enthält einen Codepunkt, der kein Zeichen ist</translation>
    </message>
    <message>
        <source>Check that this is a text file, and retype the value.</source>
        <translation>Ist das eine Textdatei? Schreiben Sie den Wert neu.</translation>
    </message>
    <message>
        <source>anchors and aliases (&amp;name, *name) are not supported</source>
        <translation>Anker und Aliasse (&amp;name, *name) werden nicht unterstützt</translation>
    </message>
    <message>
        <source>Replace each alias with the value it refers to, and remove the anchor.</source>
        <translation>Schreiben Sie den Wert an beiden Stellen aus.</translation>
    </message>
    <message>
        <source>the file contains more than %1 values</source>
        <translation>mehr als %1 Werte</translation>
    </message>
    <message>
        <source>values are nested more than %1 levels deep</source>
        <translation>mehr als %1 Ebenen tief verschachtelt</translation>
    </message>
    <message>
        <source>duplicate key &quot;%1&quot;</source>
        <translation>der Schlüssel „%1“ steht zweimal in derselben Gruppe</translation>
    </message>
    <message>
        <source>Remove one of the duplicate keys.</source>
        <translation>Behalten Sie einen der beiden.</translation>
    </message>
    <message>
        <source>the line is indented with a tab</source>
        <translation>die Zeile ist mit einem Tabulator eingerückt</translation>
    </message>
    <message>
        <source>YAML allows only spaces for indentation. Replace the tab with spaces.</source>
        <translation>YAML erlaubt dort nur Leerzeichen; ersetzen Sie den Tabulator durch Leerzeichen.</translation>
    </message>
    <message>
        <source>the line is not valid UTF-8</source>
        <translation>die Zeile ist kein gültiges UTF-8</translation>
    </message>
    <message>
        <source>Save the file as UTF-8 text.</source>
        <translation>Speichern Sie die Datei als UTF-8-Text.</translation>
    </message>
    <message>
        <source>the file contains a control character (0x%1)</source>
        <translation>in der Datei steht ein Steuerzeichen (0x%1)</translation>
    </message>
    <message>
        <source>Check that this is a text file, and remove the character.</source>
        <translation>Ist das eine Textdatei? Entfernen Sie das Zeichen.</translation>
    </message>
    <message>
        <source>unterminated quoted string</source>
        <translation>ein Anführungszeichen wurde geöffnet und nicht geschlossen</translation>
    </message>
    <message>
        <source>Check the preceding lines for a missing closing quote.</source>
        <translation>Suchen Sie es in den Zeilen darüber.</translation>
    </message>
    <message>
        <source>invalid YAML: %1</source>
        <translation>kein wohlgeformtes YAML: %1</translation>
    </message>
    <message>
        <source>Check indentation, colons and quotes here and in the lines above.</source>
        <translation>Prüfen Sie Einrückung, Doppelpunkte und Anführungszeichen hier und in den Zeilen darüber.</translation>
    </message>
    <message>
        <source>the file exceeds the size limit of %1 bytes</source>
        <translation>die Datei ist größer als die erlaubten %1 Bytes</translation>
    </message>
    <message>
        <source>Check that this is the right file.</source>
        <translation>Ist das die richtige Datei?</translation>
    </message>
    <message>
        <source>a second YAML document begins here</source>
        <translation>hier beginnt ein zweites Dokument</translation>
    </message>
    <message>
        <source>The file must contain a single document. Remove the &quot;---&quot; line.</source>
        <translation>Eine Datei enthält ein Dokument; entfernen Sie die Zeile „---“.</translation>
    </message>
    <message>
        <source>a non-breaking space</source>
        <translation>ein geschütztes Leerzeichen</translation>
    </message>
    <message>
        <source>a Unicode space character (U+%1)</source>
        <translation>ein besonderes Leerzeichen (U+%1)</translation>
    </message>
    <message>
        <source> is used here instead of a regular space</source>
        <translation> steht hier, das nur wie ein gewöhnliches aussieht</translation>
    </message>
    <message>
        <source>Such characters often come from text copied from web pages or chats. Retype the spaces in this line.</source>
        <translation>Solche Zeichen kommen aus Webseiten und Chats mit: Tippen Sie die Leerzeichen der Zeile neu.</translation>
    </message>
    <message>
        <source>the line is a Markdown code fence (```)</source>
        <translation>die Zeile ist eine Codeblock-Markierung von Markdown (```)</translation>
    </message>
    <message>
        <source>Remove this line and the closing fence at the end of the file.</source>
        <translation>Entfernen Sie sie, und auch die am Ende des Textes.</translation>
    </message>
    <message>
        <source>a value that begins with %1 must be quoted</source>
        <translation>ein Wert, der mit %1 beginnt, braucht Anführungszeichen</translation>
    </message>
    <message>
        <source>Put the whole value in quotes: &quot;%1…&quot;.</source>
        <translation>Setzen Sie den ganzen Wert in Anführungszeichen: &quot;%1…&quot;.</translation>
    </message>
    <message>
        <source>this line is indented, but line %1 is not</source>
        <translation>die Zeile ist eingerückt, und Zeile %1 ist es nicht</translation>
    </message>
    <message>
        <source>Keys at the same level must start in the same column.</source>
        <translation>Schlüssel, die zusammengehören, beginnen in derselben Spalte.</translation>
    </message>
    <message>
        <source>invalid YAML: the preceding lines are not of the form &quot;key: value&quot;</source>
        <translation>die Datei ist kein YAML: Die Zeilen vor dieser haben nicht die Form „Schlüssel: Wert“</translation>
    </message>
    <message>
        <source>&quot;%1&quot; begins with a typographic quote (%2), which is read as part of the value</source>
        <translation>„%1“ beginnt mit einem typografischen Anführungszeichen (%2), das als Teil des Werts gelesen wird</translation>
    </message>
    <message>
        <source>Replace the quotes with straight ones (&quot;), or remove them.</source>
        <translation>Ersetzen Sie die Anführungszeichen durch gerade (&quot;), oder entfernen Sie sie.</translation>
    </message>
    <message>
        <source>the key &quot;%1&quot; appears twice in one list item</source>
        <translation>der Schlüssel „%1“ kommt in einem Listeneintrag zweimal vor</translation>
    </message>
    <message>
        <source>If the next host or other item begins here, start it with a dash (&quot;- &quot;), aligned with the dash in line %1. Otherwise remove one of the two keys.</source>
        <translation>Beginnt hier der nächste Host oder ein anderer Eintrag, setzen Sie einen Strich („- “) davor, bündig mit dem Strich in Zeile %1. Entfernen Sie andernfalls einen der beiden Schlüssel.</translation>
    </message>
</context>
<context>
    <name>howdah::Recovery</name>
    <message>
        <source>no information is available</source>
        <translation>darüber ist nichts bekannt</translation>
    </message>
    <message>
        <source>start etcd once with ETCD_FORCE_NEW_CLUSTER=true, then restart it normally</source>
        <translation>etcd einmal mit ETCD_FORCE_NEW_CLUSTER=true starten, danach wieder ohne</translation>
    </message>
    <message>
        <source>rename any existing etcd data directory, then start etcd once with ETCD_INITIAL_CLUSTER_STATE=existing</source>
        <translation>die Daten von etcd umbenennen und es einmal mit ETCD_INITIAL_CLUSTER_STATE=existing starten</translation>
    </message>
    <message>
        <source>etcdctl compact --physical (to the latest revision)</source>
        <translation>etcdctl compact --physical (die neueste Revision)</translation>
    </message>
    <message>
        <source>delete the status, sync and failover keys under /service/%1</source>
        <translation>die Schlüssel status, sync und failover unter /service/%1 entfernen</translation>
    </message>
    <message>
        <source>SELECT pg_switch_wal(), then wait until the WAL file is archived</source>
        <translation>SELECT pg_switch_wal(), und warten, bis das Repository es hat</translation>
    </message>
    <message>
        <source>pgbackrest --pg1-path=%1 --type=time --target=&apos;%2&apos; restore, then replay WAL</source>
        <translation>pgbackrest --pg1-path=%1 --type=time --target=&apos;%2&apos; restore, und das Log einspielen</translation>
    </message>
    <message>
        <source>timeline %1, %2</source>
        <translation>Timeline %1, %2</translation>
    </message>
    <message>
        <source>start PostgreSQL once on %1 to archive the new timeline</source>
        <translation>PostgreSQL einmal auf %1 starten, um die neue Timeline zu archivieren</translation>
    </message>
</context>
<context>
    <name>howdah::Remote</name>
    <message>
        <source>key %1 (unreadable)</source>
        <translation>Schlüssel %1 (nicht lesbar)</translation>
    </message>
    <message>
        <source>key %1 (no such file)</source>
        <translation>Schlüssel %1 (Datei fehlt)</translation>
    </message>
    <message>
        <source>SSH agent keys</source>
        <translation>die Schlüssel des Agents</translation>
    </message>
    <message>
        <source>passphrase for %1</source>
        <translation>Passphrase von %1</translation>
    </message>
    <message>
        <source>key %1 (no passphrase entered)</source>
        <translation>Schlüssel %1 (Passphrase nicht angegeben)</translation>
    </message>
    <message>
        <source>key %1 (wrong passphrase)</source>
        <translation>Schlüssel %1 (falsche Passphrase)</translation>
    </message>
    <message>
        <source> (no response entered)</source>
        <translation> (keine Antwort gegeben)</translation>
    </message>
    <message>
        <source>password for %1</source>
        <translation>Passwort von %1</translation>
    </message>
    <message>
        <source> (not entered)</source>
        <translation> (nicht angegeben)</translation>
    </message>
    <message>
        <source>nothing (no key found)</source>
        <translation>nichts, es gibt keinen Schlüssel</translation>
    </message>
    <message>
        <source>SSH authentication failed for user %2 on %1. Tried: %3. The server accepts: %4.</source>
        <translation>%1 lässt %2 nicht ein; versucht: %3; der Server bietet an: %4.</translation>
    </message>
    <message>
        <source>Check that %1 is the correct user and that your public key is in that user&apos;s ~/.ssh/authorized_keys (`ssh-copy-id -p %2 %1@%3`). Set the key in the project or in ~/.ssh/config, or load it with ssh-add.</source>
        <translation>Ist %1 der richtige Benutzer, und steht Ihr öffentlicher Schlüssel in dessen ~/.ssh/authorized_keys (`ssh-copy-id -p %2 %1@%3`)? Ein Schlüssel lässt sich im Projekt oder in ~/.ssh/config nennen oder mit ssh-add laden.</translation>
    </message>
    <message>
        <source>%1 closed the connection while authenticating user %2. Tried: %3.</source>
        <translation>%1 hat die Anmeldung von %2 abgebrochen; versucht: %3.</translation>
    </message>
    <message>
        <source>This often means that too many keys were offered (MaxAuthTries): set the correct key in the project. PAM, or a host that is still booting, can also cause it: check `journalctl -u ssh` on the host.</source>
        <translation>Oft wurden zu viele Schlüssel angeboten (MaxAuthTries): Nennen Sie den richtigen im Projekt. Auch ein Host, der noch startet, oder PAM lehnt so ab: `journalctl -u ssh` dort sagt, warum.</translation>
    </message>
    <message>
        <source>jump host %1</source>
        <translation>Sprung-Host %1</translation>
    </message>
    <message>
        <source>%1 is unreachable through %2.</source>
        <translation>%1 ist über %2 nicht zu erreichen.</translation>
    </message>
    <message>
        <source>Check that the host is up and that port %1 is reachable from the jump host.</source>
        <translation>Vom Sprung-Host aus gesehen: Ist der Host an, und antwortet sein Port %1?</translation>
    </message>
    <message>
        <source>Stopped on %1.</source>
        <translation>Auf %1 angehalten.</translation>
    </message>
    <message>
        <source>%1 did not respond within %2 s.</source>
        <translation>%1 hat nicht innerhalb von %2 s geantwortet.</translation>
    </message>
    <message>
        <source>Check that the host is up and that no firewall blocks port %1.</source>
        <translation>Ist der Host an, und lässt jede Firewall auf dem Weg Port %1 durch?</translation>
    </message>
    <message>
        <source>The connection to %1 was lost while running `%2`.</source>
        <translation>Die Verbindung zu %1 ging verloren, während `%2` lief.</translation>
    </message>
    <message>
        <source>The command may still be running on the host. Check that the host is up (`ping %1`), then try again. Completed steps are kept.</source>
        <translation>Der Befehl läuft womöglich noch auf dem Host. Ist der Host an (`ping %1`)? Starten Sie den Lauf dann erneut: Was schon getan ist, bleibt getan.</translation>
    </message>
    <message>
        <source>The connection to %1 was lost before `%2` was started.</source>
        <translation>Die Verbindung zu %1 ging verloren, bevor `%2` gestartet wurde.</translation>
    </message>
    <message>
        <source>Check that the host is up (`ping %1`), then try again. Completed steps are kept.</source>
        <translation>Ist der Host an (`ping %1`)? Starten Sie den Lauf dann erneut: Was schon getan ist, bleibt getan.</translation>
    </message>
    <message>
        <source>%1 closed the connection before the SSH handshake completed.</source>
        <translation>%1 hat die Verbindung geschlossen, bevor sie aufgebaut war.</translation>
    </message>
    <message>
        <source>Either a service other than sshd listens on port %1, or sshd is rejecting new connections (MaxStartups, PerSourcePenalties, fail2ban). Check `journalctl -u ssh` on the host.</source>
        <translation>Entweder lauscht auf Port %1 etwas anderes als sshd, oder sshd nimmt keine weiteren Verbindungen an (MaxStartups, PerSourcePenalties, fail2ban). Was zutrifft, steht in seinem Log: `journalctl -u ssh`.</translation>
    </message>
    <message>
        <source>%1 refused to open another SSH session.</source>
        <translation>%1 lehnt es ab, einen weiteren Befehl zu starten.</translation>
    </message>
    <message>
        <source>Check sshd_config on the host for a low MaxSessions value or a rule that denies sessions to this user.</source>
        <translation>Ist MaxSessions in der sshd_config dort niedrig gesetzt, oder erlaubt sie diesem Benutzer keine Sitzungen?</translation>
    </message>
    <message>
        <source>%1 refused to run a command for this user.</source>
        <translation>%1 führt für diese Anmeldung keine Befehle aus.</translation>
    </message>
    <message>
        <source>Check that the account has a login shell and that sshd_config does not set ForceCommand for it.</source>
        <translation>Hat das Konto eine Login-Shell, und gilt für es kein ForceCommand in der sshd_config?</translation>
    </message>
    <message>
        <source>%1 closed the SSH channel of `%2` without reporting an exit code.</source>
        <translation>%1 hat den Kanal von `%2` geschlossen, ohne zu sagen, wie der Befehl endete.</translation>
    </message>
    <message>
        <source>`%1` timed out after %2 s on %3.</source>
        <translation>`%1` endete auf %3 nicht innerhalb von %2 s.</translation>
    </message>
    <message>
        <source>The command may still be running on the host.</source>
        <translation>Der Befehl läuft dort womöglich noch.</translation>
    </message>
    <message>
        <source>Timed out reading the SSH configuration for %1 (%2).</source>
        <translation>Die SSH-Konfiguration für %1 (%2) wurde nicht rechtzeitig gelesen.</translation>
    </message>
    <message>
        <source>Run `%1 -G %2` in a terminal, and check whether a `Match exec` command hangs.</source>
        <translation>Probieren Sie `%1 -G %2` in einem Terminal: Wartet darin ein `Match exec` auf etwas?</translation>
    </message>
    <message>
        <source>Could not read the SSH configuration for %1 (%2).</source>
        <translation>Die SSH-Konfiguration für %1 (%2) ist nicht lesbar.</translation>
    </message>
    <message>
        <source>Try `%1 -G %2` in a terminal.</source>
        <translation>Probieren Sie `%1 -G %2` in einem Terminal.</translation>
    </message>
    <message>
        <source>%1 uses jump hosts (ProxyJump), but the required program `%2` was not found.</source>
        <translation>%1 nennt Sprung-Hosts (ProxyJump), und das Programm `%2`, das sie versteht, wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>Install the OpenSSH client (Debian: openssh-client).</source>
        <translation>Installieren Sie den Client von OpenSSH (Debian: openssh-client).</translation>
    </message>
    <message>
        <source>%1 has an invalid address (&quot;%2&quot;).</source>
        <translation>%1 hat keine brauchbare Adresse („%2“).</translation>
    </message>
    <message>
        <source>Set a host name or an IP address for the host in the project.</source>
        <translation>Geben Sie dem Host im Projekt einen Namen oder eine IP-Adresse.</translation>
    </message>
    <message>
        <source>%1 did not present a host key.</source>
        <translation>%1 zeigt keinen Host-Schlüssel.</translation>
    </message>
    <message>
        <source>Could not write the host key of %1 to %2: %3.</source>
        <translation>Der Host-Schlüssel von %1 ließ sich nicht in %2 schreiben: %3.</translation>
    </message>
    <message>
        <source>Make the file writable for your account.</source>
        <translation>Die Datei muss für Sie beschreibbar sein.</translation>
    </message>
    <message>
        <source>The host key of %1 does not match the one in %2. The host now presents %3 %4.</source>
        <translation>%1 zeigt einen anderen Host-Schlüssel als den in %2: jetzt %3 %4.</translation>
    </message>
    <message>
        <source>%1 presented a host key that is marked as revoked in %2: %3 %4.</source>
        <translation>%1 zeigt einen Host-Schlüssel, der in %2 gesperrt ist: %3 %4.</translation>
    </message>
    <message>
        <source>The key may be compromised. Generate new host keys (remove the old ones, then run `ssh-keygen -A`), or find out why the key was revoked.</source>
        <translation>Wer ihn gesperrt hat, hatte einen Grund, etwa einen gestohlenen Schlüssel. Geben Sie dem Host neue Schlüssel (`ssh-keygen -A`, nachdem die alten entfernt sind), oder fragen Sie, wer ihn gesperrt hat.</translation>
    </message>
    <message>
        <source>The host key of %1 is unknown and was not accepted: %2 %3.</source>
        <translation>Der Host-Schlüssel von %1 ist nicht bekannt und wurde nicht akzeptiert: %2 %3.</translation>
    </message>
    <message>
        <source>Compare the fingerprint with the output of `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` on the host&apos;s console. Then accept the key, or add it to %1 with ssh-keyscan.</source>
        <translation>Vergleichen Sie ihn mit `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` auf der Konsole des Hosts, und akzeptieren Sie ihn dann, oder tragen Sie ihn mit ssh-keyscan in %1 ein.</translation>
    </message>
    <message>
        <source>Could not verify the host key of %1 against %2.</source>
        <translation>Der Host-Schlüssel von %1 ließ sich nicht mit %2 vergleichen.</translation>
    </message>
    <message>
        <source>Check that your account can read the file.</source>
        <translation>Ist die Datei für Sie lesbar?</translation>
    </message>
    <message>
        <source>%1 is unreachable: could not connect through jump host %2.</source>
        <translation>%1 ist nicht zu erreichen: Der Sprung-Host %2 hat uns nicht durchgelassen.</translation>
    </message>
    <message>
        <source>Try `ssh -J %1 %2@%3 -p %4` in a terminal. Your public key must be in ~/.ssh/authorized_keys on the jump host. Load a passphrase-protected key with `ssh-add`, because Howdah does not prompt for jump host credentials.</source>
        <translation>Probieren Sie `ssh -J %1 %2@%3 -p %4` in einem Terminal. Der Schlüssel für den Sprung-Host muss dort in ~/.ssh/authorized_keys stehen, und ein Schlüssel mit Passphrase muss geladen sein (`ssh-add`): Für einen Sprung-Host wird nichts abgefragt.</translation>
    </message>
    <message>
        <source>Could not connect to %1: out of file descriptors.</source>
        <translation>Für die Verbindung zu %1 ist kein Dateideskriptor mehr frei.</translation>
    </message>
    <message>
        <source>connection timed out</source>
        <translation>keine rechtzeitige Antwort</translation>
    </message>
    <message>
        <source>Account %1 does not exist on %2.</source>
        <translation>Auf %2 gibt es kein Konto %1.</translation>
    </message>
    <message>
        <source>The package that creates the account may not be installed yet.</source>
        <translation>Das Paket, das es anlegt, ist vielleicht noch nicht installiert.</translation>
    </message>
    <message>
        <source>Log in as root, or add a sudo rule on the host: `echo &apos;%1 ALL=(ALL) NOPASSWD: ALL&apos; &gt; /etc/sudoers.d/howdah`.</source>
        <translation>Lassen Sie die Anmeldung als root zu, oder ergänzen Sie auf dem Host eine Regel: `echo &apos;%1 ALL=(ALL) NOPASSWD: ALL&apos; &gt; /etc/sudoers.d/howdah`.</translation>
    </message>
    <message>
        <source>Add `Defaults:%1 !requiretty` to the host&apos;s sudoers.</source>
        <translation>Ergänzen Sie `Defaults:%1 !requiretty` in den sudoers des Hosts.</translation>
    </message>
    <message>
        <source>sudo is not installed on %1, and user %2 is not root.</source>
        <translation>Auf %1 gibt es kein sudo, und %2 ist nicht root.</translation>
    </message>
    <message>
        <source>Install sudo on the host, or log in as root.</source>
        <translation>Installieren Sie sudo auf dem Host, oder melden Sie sich als root an.</translation>
    </message>
    <message>
        <source>User %1 is not allowed to use sudo to become %2 on %3.</source>
        <translation>%1 darf auf %3 nicht mit sudo zu %2 werden.</translation>
    </message>
    <message>
        <source>Could not determine the user ID on %1 (`id -u`).</source>
        <translation>%1 sagt nicht, mit welchem Konto die Anmeldung dort läuft (`id -u`).</translation>
    </message>
    <message>
        <source>Check that the account has a POSIX login shell.</source>
        <translation>Hat das Konto eine POSIX-Login-Shell?</translation>
    </message>
    <message>
        <source>Try again and enter the password, or add a NOPASSWD rule for %1 on the host.</source>
        <translation>Starten Sie erneut und beantworten Sie die Frage, oder ergänzen Sie auf dem Host eine NOPASSWD-Regel für %1.</translation>
    </message>
    <message>
        <source>Try the password with `sudo -k; sudo true` on the host.</source>
        <translation>Probieren Sie das Passwort auf dem Host mit `sudo -k; sudo true`.</translation>
    </message>
    <message>
        <source>Could not create a libssh session for %1.</source>
        <translation>libssh kann für %1 keine Sitzung anlegen.</translation>
    </message>
    <message>
        <source>The SSH handshake with %1 failed.</source>
        <translation>%1 und dieses Programm konnten sich auf kein gemeinsames Verfahren einigen.</translation>
    </message>
    <message>
        <source>Compare the algorithms that the host&apos;s sshd_config and your ~/.ssh/config allow.</source>
        <translation>Vergleichen Sie die Algorithmen, die die sshd_config des Hosts und Ihre ~/.ssh/config erlauben.</translation>
    </message>
    <message>
        <source>Timed out after %3 s resolving %1, the address of %2.</source>
        <translation>Der Name %1 von %2 ließ sich nicht innerhalb von %3 s auflösen.</translation>
    </message>
    <message>
        <source>Check that this computer can reach its DNS server, or use an IP address in the project.</source>
        <translation>Erreicht dieser Rechner seinen Nameserver? Mit einer IP-Adresse im Projekt geht es ohne.</translation>
    </message>
    <message>
        <source>Could not resolve %2, the address of %1: %3.</source>
        <translation>Die Adresse von %1 ist nicht bekannt: %2 (%3).</translation>
    </message>
    <message>
        <source>Correct the address, add the name to DNS, /etc/hosts or ~/.ssh/config, or use the IP address.</source>
        <translation>Berichtigen Sie die Adresse, tragen Sie den Namen in DNS, /etc/hosts oder ~/.ssh/config ein, oder nehmen Sie die IP-Adresse.</translation>
    </message>
    <message>
        <source>%1 refused the connection.</source>
        <translation>%1 lehnt Verbindungen ab.</translation>
    </message>
    <message>
        <source>Check that sshd is running (`systemctl status ssh` on the host&apos;s console) and listens on port %1.</source>
        <translation>Läuft sshd dort (`systemctl status ssh` auf der Konsole), und ist %1 sein Port?</translation>
    </message>
    <message>
        <source>There is no route to %1: %2.</source>
        <translation>Es gibt keine Route zu %1: %2.</translation>
    </message>
    <message>
        <source>Check that the host is up, that this computer is on the correct network or VPN, and whether a jump host is required.</source>
        <translation>Ist der Host an, ist dieser Rechner im richtigen Netz (VPN?), oder braucht es einen Sprung-Host?</translation>
    </message>
    <message>
        <source>Cannot connect to %1: %2.</source>
        <translation>Keine Verbindung zu %1 möglich: %2.</translation>
    </message>
    <message>
        <source>Check the address and the port of the host.</source>
        <translation>Prüfen Sie Adresse und Port des Hosts.</translation>
    </message>
    <message>
        <source>The host appears to be in FIPS mode, which rejects Ed25519 keys. Create an ECDSA key (`ssh-keygen -t ecdsa`), add it to ~/.ssh/authorized_keys of %1 on the host, and set it in the project.</source>
        <translation>Der Host scheint im FIPS-Modus zu laufen, der keinen Ed25519-Schlüssel annimmt. Erzeugen Sie einen anderen (`ssh-keygen -t ecdsa`), tragen Sie ihn dort in ~/.ssh/authorized_keys von %1 ein, und nennen Sie ihn im Projekt.</translation>
    </message>
    <message>
        <source>sudo on %1 requires a terminal for user %2 (requiretty).</source>
        <translation>sudo auf %1 verlangt für %2 ein Terminal (requiretty).</translation>
    </message>
    <message>
        <source>sudo on %1 requires a password for %2, but none was entered.</source>
        <translation>sudo auf %1 verlangt das Passwort von %2, und es wurde nicht angegeben.</translation>
    </message>
    <message>
        <source>sudo on %1 rejected the password for %2.</source>
        <translation>sudo auf %1 nimmt das Passwort von %2 nicht an.</translation>
    </message>
    <message>
        <source>sudo password for %1</source>
        <translation>sudo-Passwort von %1</translation>
    </message>
    <message>
        <source>Either the host was reinstalled, or this is a man-in-the-middle attack. On the host&apos;s console, run `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`. Only if it prints the new fingerprint, remove the old key: `ssh-keygen -f %1 -R &apos;%2&apos;`.</source>
        <translation>Entweder wurde der Host neu installiert, oder jemand steht dazwischen. Vergleichen Sie auf der Konsole des Hosts: `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`. Zeigt das den neuen Fingerabdruck, ist der Host echt; nur dann entfernen Sie den alten Schlüssel: `ssh-keygen -f %1 -R &apos;%2&apos;`.</translation>
    </message>
    <message>
        <source>The SSH account or its password has expired on %1.</source>
        <translation>Das SSH-Konto oder sein Passwort ist auf %1 abgelaufen.</translation>
    </message>
    <message>
        <source>Log in with ssh in a terminal and set a new password. If the account itself has expired, an administrator must extend it with chage.</source>
        <translation>Melden Sie sich in einem Terminal mit ssh an, und setzen Sie ein neues Passwort. Ist das Konto selbst abgelaufen, muss ein Administrator es mit chage verlängern.</translation>
    </message>
    <message>
        <source>%1 rejected the SSH key %2 for user %3.</source>
        <translation>%1 hat den SSH-Schlüssel %2 für den Benutzer %3 abgelehnt.</translation>
    </message>
    <message>
        <source>The SSH key file %1 is missing or is not a readable private key.</source>
        <translation>Die SSH-Schlüsseldatei %1 fehlt oder ist kein lesbarer privater Schlüssel.</translation>
    </message>
</context>
<context>
    <name>howdah::RequiredSecrets</name>
    <message>
        <source>password of the PostgreSQL superuser</source>
        <translation>Passwort des Superusers von PostgreSQL</translation>
    </message>
    <message>
        <source>password of the replication role</source>
        <translation>Passwort der Replikationsrolle</translation>
    </message>
    <message>
        <source>password of the pg_rewind role</source>
        <translation>Passwort der Rolle für pg_rewind</translation>
    </message>
    <message>
        <source>password of the Patroni REST API</source>
        <translation>Passwort von Patronis REST-API</translation>
    </message>
    <message>
        <source>password of the database owner %1</source>
        <translation>Passwort des Datenbankbesitzers %1</translation>
    </message>
    <message>
        <source>S3 access key for bucket %1</source>
        <translation>Zugriffsschlüssel für das S3-Bucket %1</translation>
    </message>
    <message>
        <source>S3 secret key for bucket %1</source>
        <translation>geheimer Schlüssel für das S3-Bucket %1</translation>
    </message>
    <message>
        <source>passphrase of the backup repository</source>
        <translation>Passphrase des Backup-Repositorys</translation>
    </message>
    <message>
        <source>password of HAProxy statistics user %1</source>
        <translation>Passwort von %1 auf HAProxys Statistikseite</translation>
    </message>
    <message>
        <source>password of package repository user %1</source>
        <translation>Passwort von %1 an der Paketquelle</translation>
    </message>
</context>
<context>
    <name>howdah::Resource</name>
    <message>
        <source>Upload %1 package files (%2) from this computer</source>
        <translation>%1 Dateien mit Paketen (%2) von diesem Rechner kopieren</translation>
    </message>
    <message>
        <source>%1 on %2 is a symbolic link to %3</source>
        <translation>%1 auf %2 ist ein symbolischer Link auf %3</translation>
    </message>
    <message>
        <source>specify the link&apos;s target in the project, or replace %1 with a directory</source>
        <translation>nennen Sie im Projekt dieses Verzeichnis selbst, oder machen Sie %1 zu einem Verzeichnis</translation>
    </message>
    <message>
        <source>could not access %1 on %2: %3</source>
        <translation>%1 auf %2 lässt sich nicht einsehen: %3</translation>
    </message>
    <message>
        <source>make the path accessible to root and plan again</source>
        <translation>machen Sie es für root zugänglich, und planen Sie erneut</translation>
    </message>
    <message>
        <source>%1 on %2 is a file, not a directory</source>
        <translation>%1 auf %2 ist eine Datei, kein Verzeichnis</translation>
    </message>
    <message>
        <source>move the file aside and plan again</source>
        <translation>legen Sie es beiseite, und planen Sie erneut</translation>
    </message>
    <message>
        <source>Create %1 (%2, %3)</source>
        <translation>%1 anlegen (%2, %3)</translation>
    </message>
    <message>
        <source>Set the owner of %1 to %2:%3 and its mode to %4</source>
        <translation>%1 an %2:%3 übergeben, Modus %4</translation>
    </message>
    <message>
        <source>(%1 bytes of binary data)
</source>
        <translation>(%1 Bytes, die kein Text sind)
</translation>
    </message>
    <message>
        <source>cannot write %1 on %2: not a regular file</source>
        <translation>%1 auf %2 ist keine reguläre Datei und lässt sich daher nicht schreiben</translation>
    </message>
    <message>
        <source>Create %1</source>
        <translation>%1 anlegen</translation>
    </message>
    <message>
        <source>Change %1</source>
        <translation>%1 ändern</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 an %2</translation>
    </message>
    <message>
        <source>allow connections from %1</source>
        <translation>%1 hereinlassen</translation>
    </message>
    <message>
        <source>remove the rules for %1</source>
        <translation>die Regeln für %1 entfernen</translation>
    </message>
    <message>
        <source>firewalld on %1 has runtime-only rules, which would be lost in the reload that the new policy requires</source>
        <translation>firewalld auf %1 hat Regeln, die nicht permanent sind; beim Neuladen, das die neue Policy braucht, gingen sie verloren</translation>
    </message>
    <message>
        <source>keep the rules with firewall-cmd --runtime-to-permanent, or discard them with firewall-cmd --reload; or set security.firewall to &quot;leave&quot; and allow connections from %1</source>
        <translation>behalten Sie sie mit firewall-cmd --runtime-to-permanent, oder verwerfen Sie sie mit firewall-cmd --reload; oder setzen Sie security.firewall auf leave und lassen Sie selbst herein: %1</translation>
    </message>
    <message>
        <source>firewalld: allow connections from %1</source>
        <translation>firewalld: %1 hereinlassen</translation>
    </message>
    <message>
        <source>“%1”</source>
        <translation>„%1“</translation>
    </message>
    <message>
        <source>contains %1</source>
        <translation>darauf %1</translation>
    </message>
    <message>
        <source>mounted at %1</source>
        <translation>eingehängt unter %1</translation>
    </message>
    <message>
        <source>this host has no blank device</source>
        <translation>auf diesem Host gibt es kein leeres Gerät</translation>
    </message>
    <message>
        <source>blank devices on this host: %1</source>
        <translation>leere Geräte dort: %1</translation>
    </message>
    <message>
        <source>mount point %1 on %2 is in use: %3 is mounted there instead of %4</source>
        <translation>%1 auf %2 ist belegt: Dort ist %3 eingehängt, nicht %4</translation>
    </message>
    <message>
        <source>choose another mount point, or set disks.mode to ownership</source>
        <translation>wählen Sie einen anderen Einhängepunkt, oder setzen Sie disks.mode auf ownership</translation>
    </message>
    <message>
        <source>%1 on %2 is already mounted at %3 with a file system that Howdah did not create (%4)</source>
        <translation>%1 auf %2 ist schon unter %3 eingehängt, mit einem Dateisystem, das Howdah nicht angelegt hat (%4)</translation>
    </message>
    <message>
        <source>to use the existing file system, set disks.mode to ownership</source>
        <translation>um es so zu nutzen, wie es ist, setzen Sie disks.mode auf ownership</translation>
    </message>
    <message>
        <source>%1 on %2 is not empty: mounting a file system there would hide its contents</source>
        <translation>%1 auf %2 ist nicht leer: Dort etwas einzuhängen würde den Inhalt verdecken</translation>
    </message>
    <message>
        <source>move the contents elsewhere, or choose another mount point</source>
        <translation>schaffen Sie den Inhalt weg, oder wählen Sie einen anderen Einhängepunkt</translation>
    </message>
    <message>
        <source>cannot mount at %1 on %2: not a directory</source>
        <translation>%1 auf %2 ist kein Verzeichnis, daher lässt sich dort nichts einhängen</translation>
    </message>
    <message>
        <source>move the file aside, or choose another mount point</source>
        <translation>legen Sie es beiseite, oder wählen Sie einen anderen Einhängepunkt</translation>
    </message>
    <message>
        <source>%1 on %2 is read-only</source>
        <translation>%1 auf %2 ist schreibgeschützt</translation>
    </message>
    <message>
        <source>choose another device</source>
        <translation>wählen Sie ein anderes Gerät</translation>
    </message>
    <message>
        <source>could not read %1 on %2, so its contents are unknown</source>
        <translation>%1 auf %2 ließ sich nicht lesen, daher weiß niemand, was darauf liegt</translation>
    </message>
    <message>
        <source>check the host&apos;s kernel log (dmesg), or choose another device</source>
        <translation>sehen Sie in das Kernel-Log dieses Hosts (dmesg), oder wählen Sie ein anderes Gerät</translation>
    </message>
    <message>
        <source>cannot format %1 on %2: the device is in use (mounted at %3)</source>
        <translation>%1 auf %2 ist in Gebrauch (eingehängt unter %3) und wird daher nicht formatiert</translation>
    </message>
    <message>
        <source>choose another device, or unmount it first</source>
        <translation>wählen Sie ein anderes Gerät, oder hängen Sie dieses zuerst aus</translation>
    </message>
    <message>
        <source>cannot format %1 on %2: the device is not blank (%3, %4)</source>
        <translation>%1 auf %2 ist nicht leer (%3, %4) und wird daher nicht formatiert</translation>
    </message>
    <message>
        <source>choose another device, or, if its data can be destroyed, allow wiping it in the project: disks: {allow_wipe: [{host: %1, device: %2}]}</source>
        <translation>wählen Sie ein anderes Gerät; dürfen seine Daten verloren gehen, erlauben Sie es im Projekt: disks: {allow_wipe: [{host: %1, device: %2}]}</translation>
    </message>
    <message>
        <source>all data on device %1 of %2 (%3, %4%5)</source>
        <translation>alles auf %1 von %2 (%3, %4%5)</translation>
    </message>
    <message>
        <source>model</source>
        <translation>Modell</translation>
    </message>
    <message>
        <source>serial number</source>
        <translation>Seriennummer</translation>
    </message>
    <message>
        <source>listed in allow_wipe as</source>
        <translation>erlaubt als</translation>
    </message>
    <message>
        <source>%1 has no block device %2 to mount at %3</source>
        <translation>%1 hat kein Blockgerät %2 für %3</translation>
    </message>
    <message>
        <source>cannot add an entry to /etc/fstab on %1: not a readable regular file</source>
        <translation>/etc/fstab auf %1 ist keine lesbare reguläre Datei, daher lässt sich keine Zeile hinzufügen</translation>
    </message>
    <message>
        <source>make /etc/fstab a regular file, or mount %1 manually and set disks.mode to ownership</source>
        <translation>machen Sie eine reguläre Datei daraus, oder hängen Sie %1 selbst ein und setzen Sie disks.mode auf ownership</translation>
    </message>
    <message>
        <source>Mount %1 at %2 on boot</source>
        <translation>%1 bei jedem Start unter %2 einhängen</translation>
    </message>
    <message>
        <source>Mount %1 at %2</source>
        <translation>%1 unter %2 einhängen</translation>
    </message>
    <message>
        <source>Format %1 (%2) as %3 and mount it at %4</source>
        <translation>%1 (%2) als %3 formatieren und unter %4 einhängen</translation>
    </message>
    <message>
        <source>nftables: allow connections from %1</source>
        <translation>nftables: %1 hereinlassen</translation>
    </message>
    <message>
        <source>%1 has no supported package manager</source>
        <translation>%1 hat keine Paketverwaltung, die Howdah kennt</translation>
    </message>
    <message>
        <source>Howdah supports apt-get and dnf</source>
        <translation>bekannt sind apt-get und dnf</translation>
    </message>
    <message>
        <source>Install %1</source>
        <translation>%1 installieren</translation>
    </message>
    <message>
        <source>Upgrade the operating system (%1 packages)</source>
        <translation>Betriebssystem aktualisieren (Pakete: %1)</translation>
    </message>
    <message>
        <source>%1 on %2 is masked and cannot be started</source>
        <translation>%1 auf %2 ist maskiert: Jemand hat entschieden, dass es nicht laufen darf</translation>
    </message>
    <message>
        <source>find out why the unit was masked; if it may run again, run: systemctl unmask %1</source>
        <translation>systemctl unmask %1, wenn das nicht mehr gilt</translation>
    </message>
    <message>
        <source>enable</source>
        <translation>aktivieren</translation>
    </message>
    <message>
        <source>restart</source>
        <translation>neu starten</translation>
    </message>
    <message>
        <source>start</source>
        <translation>starten</translation>
    </message>
    <message>
        <source>reload</source>
        <translation>neu laden</translation>
    </message>
    <message>
        <source>reload the unit file</source>
        <translation>neu einlesen</translation>
    </message>
    <message>
        <source>Stop and disable %1: %2</source>
        <translation>%1 anhalten und deaktivieren: %2</translation>
    </message>
    <message>
        <source>apt-get install --no-install-recommends -- %1
(only from %2; policy-rc.d prevents services from starting during the installation)</source>
        <translation>apt-get install --no-install-recommends -- %1
(allein aus %2; policy-rc.d hält währenddessen die Dienste zurück)</translation>
    </message>
    <message>
        <source>apt-get update
apt-get install --no-install-recommends -- %1
(policy-rc.d prevents services from starting during the installation)</source>
        <translation>apt-get update
apt-get install --no-install-recommends -- %1
(policy-rc.d hält währenddessen die Dienste zurück)</translation>
    </message>
    <message>
        <source>write %1 (%2 bytes)</source>
        <translation>%1 schreiben (%2 Bytes)</translation>
    </message>
    <message>
        <source>write %1 (%2:%3, %4, %5 bytes)%6</source>
        <translation>%1 schreiben (%2:%3, %4, %5 Bytes)%6</translation>
    </message>
    <message>
        <source> after validation with %1</source>
        <translation>, falls %1 die Datei annimmt</translation>
    </message>
    <message>
        <source>firewall-cmd --reload
(only if there are no runtime-only rules)</source>
        <translation>firewall-cmd --reload
(nur wenn alles, was sie enthält, dauerhaft ist)</translation>
    </message>
    <message>
        <source>mkfs.%1 (UUID %2) %3, after rechecking that the device is blank</source>
        <translation>mkfs.%1 (UUID %2) %3, nach erneuter Prüfung, dass das Gerät leer ist</translation>
    </message>
    <message>
        <source>wipefs -a %3
mkfs.%1 (UUID %2) %3, after rechecking that the device is not in use</source>
        <translation>wipefs -a %3
mkfs.%1 (UUID %2) %3, nach erneuter Prüfung, dass das Gerät nicht benutzt wird</translation>
    </message>
    <message>
        <source>keep the original of %1 in %2</source>
        <translation>das Original von %1 in %2 aufbewahren</translation>
    </message>
    <message>
        <source>Change %1 (original kept in %2)</source>
        <translation>%1 ändern (Original bleibt in %2)</translation>
    </message>
    <message>
        <source>dnf -y %1
(if this replaces OpenSSL, openssh-server is upgraded with it)</source>
        <translation>dnf -y %1
(wird dabei OpenSSL ersetzt, wird openssh-server mit aktualisiert)</translation>
    </message>
</context>
<context>
    <name>howdah::Run</name>
    <message>
        <source>The connection to %1 was lost and could not be reestablished within %2 s: %3</source>
        <translation>Die Verbindung zu %1 ging verloren und ließ sich innerhalb von %2 s nicht neu aufbauen: %3</translation>
    </message>
    <message>
        <source>When the host is reachable, try again. Completed steps are kept.</source>
        <translation>Bringen Sie den Host oder das Netz zurück, und starten Sie den Lauf dann erneut: Was getan ist, bleibt getan.</translation>
    </message>
    <message>
        <source>The connection to %1 was lost %2 times during the same command: %3</source>
        <translation>Die Verbindung zu %1 ging während desselben Befehls %2-mal verloren: %3</translation>
    </message>
    <message>
        <source>Find out what interrupts the connection (firewall, sshd, low memory), then try again.</source>
        <translation>Suchen Sie, was die Verbindung trennt (Firewall, sshd, Speicher), und starten Sie dann erneut.</translation>
    </message>
    <message>
        <source>attached to %1, which has been running the same command since %2</source>
        <translation>%1 führt seit %2 denselben Befehl aus; daran angehängt</translation>
    </message>
    <message>
        <source>unit %1 on %2 disappeared %3 times while the connection was down</source>
        <translation>%1 ist %3-mal von %2 verschwunden, während niemand nachsehen konnte</translation>
    </message>
    <message>
        <source>Find out what restarts the host or stops the unit: journalctl -u %1</source>
        <translation>Finden Sie heraus, was den Host neu startet oder die Unit anhält: journalctl -u %1</translation>
    </message>
    <message>
        <source>Could not start %1 on %2: the launcher script exited with code %3</source>
        <translation>%1 ließ sich auf %2 nicht starten: Das Skript dafür endete mit Status %3</translation>
    </message>
    <message>
        <source>The host needs systemd-run, flock, and free disk space in %1.</source>
        <translation>Der Host braucht systemd-run, flock und freien Speicherplatz in %1.</translation>
    </message>
    <message>
        <source>%1 on %2 has been running a different command since %3 and was not interrupted</source>
        <translation>%1 auf %2 führt seit %3 einen anderen Befehl aus und blieb unangetastet</translation>
    </message>
    <message>
        <source>Wait for that command to finish and try again, or stop it on the host: systemctl stop %1</source>
        <translation>Warten Sie das Ende ab und starten Sie erneut, oder beenden Sie es auf dem Host: systemctl stop %1</translation>
    </message>
    <message>
        <source>systemd on %1 could not start %2</source>
        <translation>systemd auf %1 wollte %2 nicht starten</translation>
    </message>
    <message>
        <source>The script that monitors %1 on %2 exited unexpectedly with code %3</source>
        <translation>Das Skript, das %1 auf %2 verfolgt, endete vorzeitig, mit Status %3</translation>
    </message>
    <message>
        <source>%1 on %2 was stopped by another user or process</source>
        <translation>%1 auf %2 wurde von jemand anderem angehalten</translation>
    </message>
    <message>
        <source>Check who else is working on this host, then try again.</source>
        <translation>Fragen Sie, wer sonst an diesem Host arbeitet, und starten Sie den Lauf dann erneut.</translation>
    </message>
    <message>
        <source>The command timed out after %1 s and was terminated</source>
        <translation>Der Befehl wurde nach seiner Frist von %1 s beendet</translation>
    </message>
    <message>
        <source>The command was killed because %1 ran out of memory</source>
        <translation>Der Kernel von %1 hat den Befehl beendet, weil der Speicher ausging</translation>
    </message>
    <message>
        <source>Add memory to the host, or stop other processes that use it.</source>
        <translation>Geben Sie dem Host mehr Speicher, oder halten Sie an, was ihn verbraucht.</translation>
    </message>
    <message>
        <source>could not stop %1, which may still be running; on the host, run: systemctl stop %1</source>
        <translation>%1 ließ sich nicht beenden und läuft womöglich noch; auf dem Host: systemctl stop %1</translation>
    </message>
    <message>
        <source>The command continues on the host as %1. When the host is reachable, try again to reattach to it.</source>
        <translation>Der Befehl läuft dort als %1 weiter. Sobald der Host wieder antwortet, starten Sie den Lauf erneut: Er hängt sich daran an.</translation>
    </message>
    <message>
        <source>“%1” is not a valid systemd unit name</source>
        <translation>„%1“ taugt nicht als Name einer systemd-Unit</translation>
    </message>
    <message>
        <source>A detached command cannot read input (%1)</source>
        <translation>Ein abgekoppelter Befehl nimmt keine Eingabe an (%1)</translation>
    </message>
    <message>
        <source>The plan has blockers, so nothing was run: %1</source>
        <translation>Der Plan ist blockiert, nichts wurde ausgeführt: %1</translation>
    </message>
    <message>
        <source>The plan requires a connection to %1, but there is none.</source>
        <translation>Es gibt keine Verbindung zu %1, und der Plan braucht sie.</translation>
    </message>
    <message>
        <source>the host responded with its old boot ID</source>
        <translation>er antwortete mit der alten Boot-ID</translation>
    </message>
    <message>
        <source>the host has not shut down</source>
        <translation>er ist nicht heruntergefahren</translation>
    </message>
    <message>
        <source>%1 did not come back within %2 s after the reboot request; last status: %3</source>
        <translation>%1 sollte neu starten und war nach %2 s nicht zurück; zuletzt gesehen: %3</translation>
    </message>
    <message>
        <source>Check the host&apos;s console. When the host is up, try again.</source>
        <translation>Sehen Sie auf die Konsole des Hosts. Ist er wieder da, starten Sie den Lauf erneut.</translation>
    </message>
    <message>
        <source>Could not read the boot ID of %1</source>
        <translation>Die Boot-ID von %1 war nicht lesbar</translation>
    </message>
    <message>
        <source>%1 is locked by another, unidentified Howdah run</source>
        <translation>%1 wird gerade von einem anderen Howdah geändert, das nicht sagt, wer es ist</translation>
    </message>
    <message>
        <source>Try again shortly. On the host, `fuser -v /run/howdah/run.lock` shows the process that holds the lock.</source>
        <translation>Starten Sie den Lauf gleich noch einmal; auf dem Host nennt `fuser -v /run/howdah/run.lock` den Prozess, der die Sperre hält.</translation>
    </message>
    <message>
        <source>%1 has been locked by another run since %5: %2@%3 %4 (process %6 on that computer)</source>
        <translation>%1 ist belegt: %2@%3 %4 dort seit %5 (Prozess %6 auf jenem Rechner)</translation>
    </message>
    <message>
        <source>Nothing was changed. Wait for that run to finish, or contact %1. If that computer is permanently gone, release the lock with `sudo kill %2` on %3, then try again.</source>
        <translation>Nichts wurde geändert. Warten Sie das Ende ab, oder fragen Sie %1. Ist jener Rechner für immer weg, geben Sie den Host frei: `sudo kill %2` auf %3, und starten Sie den Lauf dann erneut.</translation>
    </message>
    <message>
        <source>Could not lock %1 against concurrent changes</source>
        <translation>%1 lässt sich nicht davor schützen, von zweien zugleich geändert zu werden</translation>
    </message>
    <message>
        <source>The host needs flock, tail and a writable %1.</source>
        <translation>Der Host braucht flock, tail und ein beschreibbares %1.</translation>
    </message>
    <message>
        <source>acquired the stale lock of an interrupted run, started by %1@%2 at %3</source>
        <translation>übernommen von einem Lauf, der vorzeitig endete: %1@%2, seit %3</translation>
    </message>
    <message>
        <source>%1 from an earlier run is still running on this host</source>
        <translation>%1 aus einem früheren Lauf läuft hier noch</translation>
    </message>
    <message>
        <source>Could not write %1</source>
        <translation>%1 ließ sich nicht schreiben</translation>
    </message>
    <message>
        <source>Howdah tracks this computer&apos;s active runs in that directory. Make the directory writable.</source>
        <translation>Dort vermerkt dieser Rechner, welche Läufe aktiv sind; machen Sie das Verzeichnis beschreibbar.</translation>
    </message>
    <message>
        <source>the cluster to elect a leader</source>
        <translation>die Wahl des Leaders im Cluster</translation>
    </message>
    <message>
        <source>%1 on %2 to respond</source>
        <translation>eine Antwort von %1 auf %2</translation>
    </message>
    <message>
        <source>was terminated by signal %1</source>
        <translation>wurde durch Signal %1 beendet</translation>
    </message>
    <message>
        <source>exited with code %1</source>
        <translation>endete mit Status %1</translation>
    </message>
    <message>
        <source>%1 on %2 was stopped</source>
        <translation>%1 auf %2 wurde angehalten</translation>
    </message>
    <message>
        <source>Could not collect diagnostics: %1</source>
        <translation>Die Ursache ließ sich nicht ermitteln: %1</translation>
    </message>
    <message>
        <source>%1 on %2: %3</source>
        <translation>%1 auf %2: %3</translation>
    </message>
    <message>
        <source>Enter a time such as 02:00 (its next occurrence) or 2026-05-01 02:00.</source>
        <translation>Schreiben Sie 02:00 für die nächste Nacht, oder 2026-05-01 02:00.</translation>
    </message>
    <message>
        <source>“%1” is not a valid time</source>
        <translation>„%1“ ist keine Zeit</translation>
    </message>
    <message>
        <source>%1 must be later than %2</source>
        <translation>%1 liegt nicht nach %2</translation>
    </message>
    <message>
        <source>stopped before the update started; nothing was changed</source>
        <translation>angehalten, bevor das Update begann; nichts wurde geändert</translation>
    </message>
    <message>
        <source>The update missed its scheduled start at %1; nothing was changed</source>
        <translation>Das Update sollte %1 beginnen, und das ist zu lange her; nichts wurde geändert</translation>
    </message>
    <message>
        <source>This computer may have been suspended. Schedule the update again on a computer that stays awake.</source>
        <translation>Hat dieser Rechner geschlafen? Wählen Sie eine andere Zeit, auf einem, der wach bleibt.</translation>
    </message>
    <message>
        <source>system state: %1</source>
        <translation>Zustand des Systems: %1</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Stopped.</source>
        <translation>Angehalten.</translation>
    </message>
    <message>
        <source>connection lost, reconnecting (%1)</source>
        <translation>Verbindung verloren, wird neu aufgebaut (%1)</translation>
    </message>
    <message>
        <source>restarted, system state: %1</source>
        <translation>neu gestartet, Systemzustand: %1</translation>
    </message>
    <message>
        <source>connected again</source>
        <translation>wieder verbunden</translation>
    </message>
    <message>
        <source>restarting</source>
        <translation>startet neu</translation>
    </message>
    <message>
        <source>Could not write run log %1: %2</source>
        <translation>Das Journal %1 des Laufs lässt sich nicht schreiben: %2</translation>
    </message>
    <message>
        <source>Run log %1 is incomplete: %2</source>
        <translation>Das Journal %1 des Laufs endet vorzeitig: %2</translation>
    </message>
    <message>
        <source>Could not read run log %1: %2</source>
        <translation>Das Journal %1 des Laufs lässt sich nicht lesen: %2</translation>
    </message>
    <message>
        <source>exit code %1 on %2</source>
        <translation>Status %1 auf %2</translation>
    </message>
    <message>
        <source>lock the host for this run</source>
        <translation>den Host für diesen Lauf belegen</translation>
    </message>
    <message>
        <source>unlock the host</source>
        <translation>den Host freigeben</translation>
    </message>
    <message>
        <source>the lock script produced no output</source>
        <translation>keine Antwort</translation>
    </message>
    <message>
        <source>Patroni is not responding yet</source>
        <translation>Patroni antwortet noch nicht</translation>
    </message>
    <message>
        <source>Copying the cluster&apos;s data</source>
        <translation>Die Daten des Clusters werden kopiert</translation>
    </message>
    <message>
        <source>Copied %1 MiB of the cluster&apos;s data</source>
        <translation>%1 MiB der Daten des Clusters sind kopiert</translation>
    </message>
    <message>
        <source>PostgreSQL is being initialized</source>
        <translation>PostgreSQL wird initialisiert</translation>
    </message>
    <message>
        <source>PostgreSQL is starting up and not yet accepting connections</source>
        <translation>PostgreSQL startet und lässt noch keine Clients ein</translation>
    </message>
    <message>
        <source>PostgreSQL is running, but is not yet the leader or a replica</source>
        <translation>PostgreSQL läuft und hat seine Rolle noch nicht übernommen</translation>
    </message>
    <message>
        <source>The cluster has no leader yet</source>
        <translation>Noch führt kein Mitglied</translation>
    </message>
    <message>
        <source>PostgreSQL is in state “%1”</source>
        <translation>PostgreSQL hat den Zustand „%1“</translation>
    </message>
    <message>
        <source>Skipped damaged backups (%1) and used an older backup.</source>
        <translation>Beschädigte Backups (%1) wurden übersprungen, ein älteres Backup wurde verwendet.</translation>
    </message>
    <message>
        <source>Restored backup %1 on timeline %2. No later transaction was replayed.</source>
        <translation>Backup %1 wurde auf Timeline %2 wiederhergestellt. Keine spätere Transaktion wurde nachgespielt.</translation>
    </message>
    <message>
        <source>Restored backup %1 and replayed WAL along timeline %2. Last replayed commit: %3.</source>
        <translation>Backup %1 wurde entlang Timeline %2 wiederhergestellt. Letzter nachgespielter Commit: %3.</translation>
    </message>
    <message>
        <source>All databases accept connections.</source>
        <translation>Jede Datenbank lässt sich öffnen.</translation>
    </message>
    <message>
        <source>These databases do not accept connections: %1.</source>
        <translation>Diese Datenbanken lassen sich nicht öffnen: %1.</translation>
    </message>
    <message>
        <source>Resynchronize these subscriptions: %1. Their publishers do not resend the changes that arrived after the recovery target.</source>
        <translation>Synchronisieren Sie diese Subscriptions neu: %1. Ihre Publisher senden die Änderungen nach dem Recovery-Ziel nicht erneut.</translation>
    </message>
    <message>
        <source>Undo: %1</source>
        <translation>Rücknahme: %1</translation>
    </message>
    <message>
        <source>The next steps cannot be canceled.</source>
        <translation>Die nächsten Schritte lassen sich nicht abbrechen.</translation>
    </message>
    <message>
        <source>On %1:</source>
        <translation>Auf %1:</translation>
    </message>
    <message>
        <source>Wait until %1</source>
        <translation>Warten, bis %1</translation>
    </message>
    <message>
        <source>%1 on %2: timed out after %3 s while waiting until %4</source>
        <translation>%1 auf %2: Zeitüberschreitung nach %3 s beim Warten, bis %4</translation>
    </message>
</context>
<context>
    <name>howdah::Secrets</name>
    <message>
        <source>This project&apos;s secrets are stored in the keychain, but no keychain service is responding.</source>
        <translation>Die Geheimnisse dieses Projekts liegen im Schlüsselbund, und auf diesem Desktop antwortet keiner.</translation>
    </message>
    <message>
        <source>Log in to a desktop session or start the keychain service, then try again.</source>
        <translation>Melden Sie sich am Desktop an, oder starten Sie den Schlüsselbund, und versuchen Sie es dann noch einmal.</translation>
    </message>
    <message>
        <source>Could not read the secrets file %1: %2.</source>
        <translation>Die Datei %1 mit den Geheimnissen ist nicht lesbar: %2.</translation>
    </message>
    <message>
        <source>The secrets file %1 was not used because other users on this computer can access it.</source>
        <translation>Die Datei %1 mit den Geheimnissen steht anderen Konten dieses Rechners offen und wird deshalb nicht verwendet.</translation>
    </message>
    <message>
        <source>Run `chmod 600 %1`, and change the secrets if anyone else may have read them.</source>
        <translation>`chmod 600 %1`; und ändern Sie die Geheimnisse, falls jemand sie gelesen haben könnte.</translation>
    </message>
    <message>
        <source>it is not responding</source>
        <translation>er hat nicht geantwortet</translation>
    </message>
    <message>
        <source>Could not access the keychain: %1.</source>
        <translation>Der Schlüsselbund ist nicht verwendbar: %1.</translation>
    </message>
    <message>
        <source>it is locked</source>
        <translation>er ist gesperrt</translation>
    </message>
    <message>
        <source>Unlock the keychain (log in to the desktop, or use gnome-keyring-daemon or KWallet), or store the secrets in a file with mode 0600: `--secrets FILE`.</source>
        <translation>Entsperren Sie ihn (am Desktop anmelden, oder gnome-keyring-daemon/KWallet), oder legen Sie die Geheimnisse in eine Datei mit Modus 0600: `--secrets FILE`.</translation>
    </message>
    <message>
        <source>Keychain entry Howdah/%1</source>
        <translation>Der Eintrag Howdah/%1 im Schlüsselbund</translation>
    </message>
    <message>
        <source>Could not write the secrets file %1: %2.</source>
        <translation>Die Datei %1 mit den Geheimnissen lässt sich nicht schreiben: %2.</translation>
    </message>
    <message>
        <source>Check that the file&apos;s directory exists and is writable.</source>
        <translation>Ihr Verzeichnis muss vorhanden und für Sie beschreibbar sein.</translation>
    </message>
    <message>
        <source>Could not derive the encryption key for the secrets: this briefly requires %1 MiB of memory.</source>
        <translation>Der Schlüssel der Geheimnisse lässt sich nicht erzeugen: Dafür sind kurz %1 MiB Speicher nötig.</translation>
    </message>
    <message>
        <source>Close other programs and try again.</source>
        <translation>Schließen Sie andere Programme, und versuchen Sie es noch einmal.</translation>
    </message>
    <message>
        <source>The encrypted secrets file %1 is corrupt or has been modified.</source>
        <translation>Die versiegelten Geheimnisse in %1 sind beschädigt oder wurden verändert.</translation>
    </message>
    <message>
        <source>Restore the file from a backup. Howdah did not change it.</source>
        <translation>Stellen Sie die Datei aus einem Backup wieder her; es wurde nichts in sie geschrieben.</translation>
    </message>
    <message>
        <source>Could not initialize the encryption library.</source>
        <translation>Die Bibliothek für die Verschlüsselung startet nicht.</translation>
    </message>
    <message>
        <source>The encrypted secrets file %1 was written by a newer version of Howdah.</source>
        <translation>Die versiegelten Geheimnisse in %1 stammen von einem neueren Howdah.</translation>
    </message>
    <message>
        <source>Update Howdah to open the file. Nothing was changed.</source>
        <translation>Aktualisieren Sie Howdah, um sie zu öffnen; nichts wurde geändert.</translation>
    </message>
    <message>
        <source>Incorrect passphrase for the encrypted secrets file.</source>
        <translation>Die Passphrase öffnet die Geheimnisse nicht.</translation>
    </message>
    <message>
        <source>Try again, or continue without secrets.</source>
        <translation>Versuchen Sie es noch einmal, oder fahren Sie ohne Geheimnisse fort.</translation>
    </message>
    <message>
        <source>The secrets have not been saved because no passphrase is set.</source>
        <translation>Die Geheimnisse sind noch nicht gespeichert: Es wurde keine Passphrase gewählt.</translation>
    </message>
    <message>
        <source>Choose a passphrase to encrypt the secrets.</source>
        <translation>Wählen Sie die Passphrase, mit der sie versiegelt werden.</translation>
    </message>
    <message>
        <source>The secrets are encrypted with a passphrase.</source>
        <translation>Die Geheimnisse sind mit einer Passphrase versiegelt.</translation>
    </message>
    <message>
        <source>Enter the passphrase, or continue without secrets.</source>
        <translation>Geben Sie sie ein, oder fahren Sie ohne Geheimnisse fort.</translation>
    </message>
    <message>
        <source>The secrets in %1 belong to another project (ID %2 instead of %3).</source>
        <translation>Die Geheimnisse in %1 gehören zu einem anderen Projekt (Kennung %2 statt %3).</translation>
    </message>
    <message>
        <source>Restore this project&apos;s secrets file, from a backup if necessary. If the project ID was changed manually, change it back.</source>
        <translation>Legen Sie die eigene Datei dieses Projekts zurück, notfalls aus einem Backup. Hat das Projekt von Hand eine neue Kennung bekommen, geben Sie ihm wieder die alte.</translation>
    </message>
    <message>
        <source>Expected a JSON object that maps secret names to strings: {&quot;backup/s3-key&quot;: &quot;…&quot;}.</source>
        <translation>Erwartet wird ein JSON-Objekt aus Namen und Texten: {&quot;backup/s3-key&quot;: &quot;…&quot;}.</translation>
    </message>
    <message>
        <source>%1 is not valid JSON: line %2, %3.</source>
        <translation>%1 ist kein gültiges JSON: Zeile %2, %3.</translation>
    </message>
    <message>
        <source>%1 does not contain a JSON object.</source>
        <translation>%1 enthält kein JSON-Objekt.</translation>
    </message>
    <message>
        <source>%1: the value of &quot;%2&quot; is not a string.</source>
        <translation>%1: Der Wert von „%2“ ist kein Text.</translation>
    </message>
</context>
<context>
    <name>howdah::Settings</name>
    <message>
        <source>%1 is not recognized by the server</source>
        <translation>%1 ist dem Server nicht bekannt</translation>
    </message>
    <message>
        <source>after a restart, %1 will be set to %2 instead of %3</source>
        <translation>%1 wird nach einem Neustart %2 sein statt %3</translation>
    </message>
    <message>
        <source>%1 is set to %2 instead of %3</source>
        <translation>%1 ist %2 statt %3</translation>
    </message>
    <message>
        <source>overridden with ALTER SYSTEM on this member, in %1</source>
        <translation>ALTER SYSTEM hat es dort gesetzt, in %1</translation>
    </message>
    <message>
        <source>the setting requires a restart to take effect</source>
        <translation>es wirkt erst nach einem Neustart</translation>
    </message>
    <message>
        <source>Patroni did not pass the value to PostgreSQL as written</source>
        <translation>Patroni hat es dem Server nicht so übergeben, wie es geschrieben steht</translation>
    </message>
    <message>
        <source>%1 is set to %2 on this member only</source>
        <translation>%1 ist nur dort %2</translation>
    </message>
    <message>
        <source>set with ALTER SYSTEM on this member; this value prevents writes</source>
        <translation>ALTER SYSTEM hat es dort gesetzt; damit kann niemand schreiben</translation>
    </message>
    <message>
        <source>set with ALTER SYSTEM on this member; the value will not apply after a leader change</source>
        <translation>ALTER SYSTEM hat es dort gesetzt; ein anderer Leader hat es nicht</translation>
    </message>
</context>
<context>
    <name>howdah::Tls</name>
    <message>
        <source>the CA certificate of cluster %1 is not stored on this computer</source>
        <translation>dieser Rechner kennt die CA des Clusters %1 nicht</translation>
    </message>
    <message>
        <source>copy %1 from any host in the cluster</source>
        <translation>kopieren Sie %1 von einem seiner Hosts</translation>
    </message>
    <message>
        <source>%1 already exists and was not overwritten</source>
        <translation>%1 ist schon vorhanden und wird nicht überschrieben</translation>
    </message>
    <message>
        <source>choose another name, or move the existing file</source>
        <translation>wählen Sie einen anderen Namen, oder verschieben Sie die vorhandene Datei</translation>
    </message>
    <message>
        <source>could not write %1: %2</source>
        <translation>%1 lässt sich nicht schreiben: %2</translation>
    </message>
    <message>
        <source>could not create the certificate &quot;%1&quot;</source>
        <translation>das Zertifikat „%1“ ließ sich nicht erzeugen</translation>
    </message>
    <message>
        <source>the cryptographic library on this computer reported an error</source>
        <translation>das ist ein Fehler der Kryptobibliothek auf diesem Rechner</translation>
    </message>
    <message>
        <source>the specified certificate is not a valid CA certificate</source>
        <translation>was ein CA-Zertifikat sein soll, ist keines</translation>
    </message>
    <message>
        <source>provide a CA certificate in PEM format</source>
        <translation>geben Sie das Zertifikat einer CA an, als PEM-Text</translation>
    </message>
    <message>
        <source>could not read the CA key</source>
        <translation>der Schlüssel der CA ist nicht lesbar</translation>
    </message>
    <message>
        <source>provide the key in PEM format, without a passphrase</source>
        <translation>geben Sie ihn als PEM-Text ohne Passphrase an</translation>
    </message>
    <message>
        <source>the CA key does not match the CA certificate</source>
        <translation>der Schlüssel der CA gehört nicht zu ihrem Zertifikat</translation>
    </message>
    <message>
        <source>provide the private key for this CA certificate</source>
        <translation>geben Sie den Schlüssel an, für den das Zertifikat der CA ausgestellt wurde</translation>
    </message>
    <message>
        <source>certificates signed by this CA would not be trusted: %1</source>
        <translation>Zertifikaten, die diese CA signiert, würde nicht vertraut: %1</translation>
    </message>
    <message>
        <source>provide a valid CA certificate and its issuer chain in one file</source>
        <translation>geben Sie eine gültige CA an, in einer Datei mit denen, die für sie bürgen</translation>
    </message>
    <message>
        <source>not a valid certificate</source>
        <translation>das ist kein Zertifikat</translation>
    </message>
    <message>
        <source>could not read file %1 (%2): %3</source>
        <translation>%1, in %2 genannt, ist nicht lesbar: %3</translation>
    </message>
    <message>
        <source>correct the path in %1, or put the file at that path</source>
        <translation>berichtigen Sie %1, oder legen Sie die Datei dorthin</translation>
    </message>
    <message>
        <source>%1: the CA key of the cluster is not in the secret store</source>
        <translation>%1: der Schlüssel der Cluster-CA ist nicht unter den Geheimnissen</translation>
    </message>
    <message>
        <source>add the CA key as secret &quot;%1&quot; and run this command again; you can remove the key afterward</source>
        <translation>legen Sie den Schlüssel für diesen Befehl wieder als „%1“ ab; danach darf er wieder weg</translation>
    </message>
    <message>
        <source>cannot issue a certificate for %1</source>
        <translation>für %1 kann kein Zertifikat ausgestellt werden</translation>
    </message>
    <message>
        <source>cannot replace the CA automatically: cluster %1 uses a custom CA</source>
        <translation>die CA kann nicht automatisch ersetzt werden: Cluster %1 verwendet eine eigene CA</translation>
    </message>
    <message>
        <source>append the new CA certificate to %1 and deploy; then move it to the top, set security.ca_key_file to its key and deploy; then remove the old certificate</source>
        <translation>schreiben Sie das Zertifikat der neuen CA in %1 hinter das alte, und rollen Sie aus; setzen Sie es dann an die erste Stelle, mit seinem Schlüssel in security.ca_key_file, und rollen Sie aus; nehmen Sie danach das alte heraus</translation>
    </message>
    <message>
        <source>cannot replace the CA of cluster %1</source>
        <translation>die CA des Clusters %1 lässt sich nicht ändern</translation>
    </message>
    <message>
        <source>could not create the certificate revocation list</source>
        <translation>die Zertifikatsperrliste konnte nicht erstellt werden</translation>
    </message>
</context>
<context>
    <name>howdah::WhatIf</name>
    <message>
        <source>unreachable</source>
        <translation>nicht erreicht</translation>
    </message>
    <message>
        <source>its state is &quot;%1&quot;</source>
        <translation>der Status ist „%1“</translation>
    </message>
    <message>
        <source>tagged nofailover</source>
        <translation>Tag nofailover</translation>
    </message>
    <message>
        <source>it is not a synchronous standby</source>
        <translation>es ist nicht synchron</translation>
    </message>
    <message>
        <source>its replication lag (%1) exceeds maximum_lag_on_failover</source>
        <translation>weiter zurück als maximum_lag_on_failover (%1)</translation>
    </message>
    <message>
        <source>no data is lost</source>
        <translation>nichts geht verloren</translation>
    </message>
    <message>
        <source>the potential data loss is unknown</source>
        <translation>was verloren geht, ist nicht bekannt</translation>
    </message>
    <message>
        <source>the most recent commits</source>
        <translation>die letzten Schreibzugriffe</translation>
    </message>
    <message>
        <source>%1 may be lost</source>
        <translation>%1 können verloren gehen</translation>
    </message>
    <message>
        <source>etcd is left with %1 healthy member(s) and needs %2 for quorum</source>
        <translation>etcd behält %1 der nötigen %2 Stimmen</translation>
    </message>
    <message>
        <source>If %1 fails now: </source>
        <translation>Wenn %1 jetzt stirbt: </translation>
    </message>
    <message>
        <source>the cluster has no leader. %1, so Patroni demotes the leader and writes stop until quorum is restored.</source>
        <translation>niemand führt. %1; Patroni gibt deshalb die Führung ab, und Schreibzugriffe ruhen, bis genug Stimmen zurück sind.</translation>
    </message>
    <message>
        <source>no replica is promoted, because automatic failover is paused.</source>
        <translation>niemand übernimmt, denn der automatische Failover ist pausiert.</translation>
    </message>
    <message>
        <source>no replica is eligible for promotion.</source>
        <translation>niemand übernimmt: keine Replika kann es.</translation>
    </message>
    <message>
        <source>%1 is promoted in about %2 to %3 s; %4.</source>
        <translation>%1 übernimmt in etwa %2 bis %3 s, %4.</translation>
    </message>
    <message>
        <source>clients connect through the other load balancers.</source>
        <translation>Clients arbeiten über die anderen Load-Balancer weiter.</translation>
    </message>
    <message>
        <source>clients cannot connect, because there is no other load balancer. The cluster itself keeps running.</source>
        <translation>Clients können sich nicht verbinden: es gibt keinen anderen Load-Balancer. Der Cluster selbst läuft weiter.</translation>
    </message>
    <message>
        <source>writes stop, because strict synchronous mode requires a replica and no other is available.</source>
        <translation>Schreibzugriffe ruhen: der strikt synchrone Modus verlangt eine Replika, und es gibt keine andere.</translation>
    </message>
    <message>
        <source>%1 remains the leader; read-only clients move to the other replicas.</source>
        <translation>%1 führt weiter; Lesende gehen zu den anderen Replikas.</translation>
    </message>
    <message>
        <source>%1 remains the leader, with no replica left to fail over to.</source>
        <translation>%1 führt weiter, allein: beim nächsten Ausfall kann niemand übernehmen.</translation>
    </message>
    <message>
        <source>the cluster keeps running; %1.</source>
        <translation>der Cluster läuft weiter; %1.</translation>
    </message>
    <message>
        <source>it is on timeline %1 and lacks the commits on timeline %2</source>
        <translation>er ist auf Timeline %1, und ihm fehlt, was auf %2 geschrieben wurde</translation>
    </message>
    <message>
        <source>Clients cannot connect: there is no other load balancer.</source>
        <translation>Clients können sich nicht verbinden: Es gibt keinen anderen Load-Balancer.</translation>
    </message>
    <message>
        <source>it has diverged and lacks the leader’s later commits</source>
        <translation>er hat eigenes WAL, und ihm fehlt, was der Leader seither schrieb</translation>
    </message>
    <message>
        <source>%1 is promoted because it has the highest WAL position, and the commits that it never received are lost. Reinitialize %1 to prevent this.</source>
        <translation>%1 übernimmt, weil sein WAL am weitesten reicht, und Zeilen, die er nie hatte, sind verloren. Kopieren Sie ihn vorher neu.</translation>
    </message>
    <message>
        <source>%1 remains the leader as long as it can reach every member. %2, so failover is not possible.</source>
        <translation>%1 führt weiter, solange jedes Mitglied es bestätigt. %2, also könnte niemand übernehmen.</translation>
    </message>
    <message>
        <source>%1 of unreplicated WAL and the most recent commits</source>
        <translation>%1 Rückstand und die letzten Schreibzugriffe</translation>
    </message>
</context>
<context>
    <name>howdah::WholeFile</name>
    <message>
        <source>could not read %1: the file exceeds the size limit of %2</source>
        <translation>%1 kann nicht gelesen werden: Die Datei überschreitet die Grenze von %2</translation>
    </message>
    <message>
        <source>check that this is the right file</source>
        <translation>prüfen Sie, ob dies die richtige Datei ist</translation>
    </message>
    <message>
        <source>could not read %1: %2</source>
        <translation>%1 kann nicht gelesen werden: %2</translation>
    </message>
</context>
<context>
    <name>howdah::Workflow</name>
    <message>
        <source>waiting for a backup that is already running: %1</source>
        <translation>Warten auf ein Backup, das bereits läuft: %1</translation>
    </message>
    <message>
        <source>waiting for a checkpoint</source>
        <translation>wartet auf einen Checkpoint</translation>
    </message>
    <message>
        <source>copying the data files, once the preceding WAL is archived</source>
        <translation>die Datendateien werden kopiert, sobald das vorherige WAL archiviert ist</translation>
    </message>
    <message>
        <source>waiting until the backup&apos;s own WAL is archived</source>
        <translation>wartet, bis das WAL des Backups archiviert ist</translation>
    </message>
    <message>
        <source>expiring old backups</source>
        <translation>alte Backups werden entfernt</translation>
    </message>
    <message>
        <source>bucket %1 at %2:%3</source>
        <translation>Bucket %1 unter %2:%3</translation>
    </message>
    <message>
        <source>%1 has no backup repository</source>
        <translation>%1 hat kein Backup-Repository</translation>
    </message>
    <message>
        <source>there is no leader to back up</source>
        <translation>es gibt keinen Leader zum Sichern</translation>
    </message>
    <message>
        <source>Back up to %1</source>
        <translation>Backup nach %1</translation>
    </message>
    <message>
        <source>Check access to %1</source>
        <translation>Zugriff auf %1 prüfen</translation>
    </message>
    <message>
        <source>List the backups</source>
        <translation>Die Backups auflisten</translation>
    </message>
    <message>
        <source>%1 backup</source>
        <translation>Backup (%1)</translation>
    </message>
    <message>
        <source>the %1 backup of %2 to %3 failed: %4</source>
        <translation>das Backup (%1) von %2 nach %3 ist fehlgeschlagen: %4</translation>
    </message>
    <message>
        <source>pgBackRest reported success, but the repository lists no new backup</source>
        <translation>pgBackRest hat Erfolg gemeldet, aber das Repository enthält kein neues Backup</translation>
    </message>
    <message>
        <source>Check access to the repository with howdahctl check.</source>
        <translation>Prüfen Sie den Zugriff auf das Repository mit howdahctl check.</translation>
    </message>
    <message>
        <source>backed up: %1</source>
        <translation>gesichert: %1</translation>
    </message>
    <message>
        <source>canceled while gathering facts from the hosts</source>
        <translation>beim Abfragen der Hosts abgebrochen</translation>
    </message>
    <message>
        <source>waiting for %1</source>
        <translation>wartet auf %1</translation>
    </message>
    <message>
        <source>could not read the state of %1 of %2 hosts</source>
        <translation>%1 von %2 Hosts haben nicht geantwortet</translation>
    </message>
    <message>
        <source>no host of cluster %1 is responding, so its state is unknown</source>
        <translation>kein Host des Clusters %1 antwortet, daher ist sein Zustand unbekannt</translation>
    </message>
    <message>
        <source>canceled while verifying the result</source>
        <translation>beim Prüfen des Ergebnisses abgebrochen</translation>
    </message>
    <message>
        <source>cluster %1 has no leader</source>
        <translation>Cluster %1 hat keinen Leader</translation>
    </message>
    <message>
        <source>Find the cause with howdahctl status, then deploy again.</source>
        <translation>Ermitteln Sie die Ursache mit howdahctl status, und rollen Sie dann erneut aus.</translation>
    </message>
    <message>
        <source>every host matches the project, but %1 is not healthy: %2</source>
        <translation>alle Hosts entsprechen dem Projekt, aber %1 ist nicht gesund: %2</translation>
    </message>
    <message>
        <source>all steps ran, but the hosts are not in the planned state</source>
        <translation>alle Schritte sind gelaufen, aber die Hosts sind nicht im geplanten Zustand</translation>
    </message>
    <message>
        <source>Run the command again. If the same steps remain, something on the hosts is reverting them.</source>
        <translation>Führen Sie es erneut aus. Bleiben dieselben Schritte übrig, macht etwas auf den Hosts sie rückgängig.</translation>
    </message>
    <message>
        <source>done</source>
        <translation>erledigt</translation>
    </message>
    <message>
        <source>CA rotation</source>
        <translation>Wechsel der CA</translation>
    </message>
    <message>
        <source>Certificate renewal</source>
        <translation>Erneuerung der Zertifikate</translation>
    </message>
    <message>
        <source>Password rotation</source>
        <translation>Passwortwechsel</translation>
    </message>
    <message>
        <source>cluster %1 has no certificates</source>
        <translation>Cluster %1 hat keine Zertifikate</translation>
    </message>
    <message>
        <source>TLS is disabled in the project (security.tls: false).</source>
        <translation>In seinem Projekt steht security.tls: false.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a host that has a certificate</source>
        <translation>kein Host „%1“ hat ein Zertifikat</translation>
    </message>
    <message>
        <source>Choose one of: %1.</source>
        <translation>Wählen Sie einen von diesen: %1.</translation>
    </message>
    <message>
        <source>the CA cannot be rotated while the hosts differ from the project</source>
        <translation>die CA kann nicht gewechselt werden, solange die Hosts vom Projekt abweichen</translation>
    </message>
    <message>
        <source>deploy first</source>
        <translation>rollen Sie zuerst aus</translation>
    </message>
    <message>
        <source>Step 1 of 3: every host trusts the new CA and the old one. Copy %1 from any host to the clients that verify the server, then rotate the CA again.</source>
        <translation>Schritt 1 von 3: Alle Hosts vertrauen der neuen und der alten CA. Kopieren Sie %1 von einem der Hosts auf die Clients, die den Server prüfen, und führen Sie dies dann erneut aus.</translation>
    </message>
    <message>
        <source>Step 2 of 3: all certificates are signed by the new CA. Rotate the CA again to stop trusting the old one.</source>
        <translation>Schritt 2 von 3: Alle Zertifikate sind von der neuen CA signiert. Führen Sie dies erneut aus, um der alten das Vertrauen zu entziehen.</translation>
    </message>
    <message>
        <source>Step 3 of 3: the old CA is no longer trusted.</source>
        <translation>Schritt 3 von 3: Der alten CA wird nicht mehr vertraut.</translation>
    </message>
    <message>
        <source>completing the interrupted rotation of %1 with the values already stored; to generate new values, rotate again afterward</source>
        <translation>der unterbrochene Wechsel von %1 wird mit den gespeicherten Werten abgeschlossen; um sie erneut zu ändern, wechseln Sie sie noch einmal</translation>
    </message>
    <message>
        <source>secrets cannot be replaced while the hosts differ from the project</source>
        <translation>Geheimnisse können nicht ersetzt werden, solange die Hosts vom Projekt abweichen</translation>
    </message>
    <message>
        <source>Deploy the project first. That also completes an interrupted rotation.</source>
        <translation>Rollen Sie zuerst das Projekt aus. Das schließt auch einen unterbrochenen Wechsel ab.</translation>
    </message>
    <message>
        <source>Undo adoption</source>
        <translation>Rückgabe</translation>
    </message>
    <message>
        <source>There are no adopted servers. Nothing was changed.</source>
        <translation>Kein Server ist übernommen. Nichts wurde geändert.</translation>
    </message>
    <message>
        <source>all steps ran, but the adoption is not completely undone</source>
        <translation>alle Schritte sind gelaufen, aber die Übernahme ist nicht vollständig rückgängig gemacht</translation>
    </message>
    <message>
        <source>The original servers are running again.</source>
        <translation>Die ursprünglichen Server laufen wieder.</translation>
    </message>
    <message>
        <source>etcd and HAProxy remain installed but are unused. Another deployment would adopt the servers again.</source>
        <translation>etcd und HAProxy sind noch installiert, werden aber nicht verwendet. Ein Rollout würde die Server erneut übernehmen.</translation>
    </message>
    <message>
        <source>wait up to %1 s for a running backup, then CHECKPOINT</source>
        <translation>bis zu %1 s auf ein laufendes Backup warten, dann CHECKPOINT</translation>
    </message>
    <message>
        <source>waiting for a running backup to finish</source>
        <translation>Warten auf das Ende eines laufenden Backups</translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>kein Leader</translation>
    </message>
    <message>
        <source>%1 is the leader</source>
        <translation>%1 ist der Leader</translation>
    </message>
    <message>
        <source>The command failed on the host: %1</source>
        <translation>Der Host lehnte ab: %1</translation>
    </message>
    <message>
        <source>Patroni rejected the request: %1</source>
        <translation>Patroni lehnt ab: %1</translation>
    </message>
    <message>
        <source>%1: not confirmed after %2 s</source>
        <translation>%1: nach %2 s nicht bestätigt</translation>
    </message>
    <message>
        <source>The operation may still complete. Check in Monitor or with howdahctl status.</source>
        <translation>Der Vorgang kann noch abgeschlossen werden. Prüfen Sie das im Monitor oder mit howdahctl status.</translation>
    </message>
    <message>
        <source>the cluster status confirms the change</source>
        <translation>der Cluster das Ergebnis zeigt</translation>
    </message>
    <message>
        <source>Patroni did not respond</source>
        <translation>Patroni hat nicht geantwortet</translation>
    </message>
    <message>
        <source>Switch over from %1</source>
        <translation>Führung von %1 abgeben</translation>
    </message>
    <message>
        <source>the leader is known; skip the switchover unless the leader is %1</source>
        <translation>der Leader bekannt ist; überspringen, wenn es nicht %1 ist</translation>
    </message>
    <message>
        <source>another member is the leader</source>
        <translation>ein anderes Mitglied der Leader ist</translation>
    </message>
    <message>
        <source>The switchover from %1 did not complete</source>
        <translation>Der Switchover von %1 wurde nicht abgeschlossen</translation>
    </message>
    <message>
        <source>Check the replicas&apos; lag and nofailover tags with howdahctl status.</source>
        <translation>Prüfen Sie den Rückstand und die nofailover-Tags der Replikas mit howdahctl status.</translation>
    </message>
    <message>
        <source>%1 has become the leader, and this operation would interrupt its service</source>
        <translation>%1 ist inzwischen der Leader und würde dadurch unterbrochen</translation>
    </message>
    <message>
        <source>Check the cluster, then try again.</source>
        <translation>Prüfen Sie den Cluster, und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>the cluster has a leader, and the next member to restart has not been promoted</source>
        <translation>der Cluster einen Leader hat und kein neuer Leader neu gestartet wird</translation>
    </message>
    <message>
        <source>the cluster has no leader; the remaining members were not restarted</source>
        <translation>der Cluster hat keinen Leader; die übrigen Mitglieder wurden nicht neu gestartet</translation>
    </message>
    <message>
        <source>Wait until the failover completes, then try again.</source>
        <translation>Warten Sie, bis der Failover abgeschlossen ist, und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>Recreate the invalidated replication slot of %1</source>
        <translation>Den ungültigen Replikationsslot von %1 neu anlegen</translation>
    </message>
    <message>
        <source>no member of %1 is responding</source>
        <translation>kein Mitglied von %1 antwortet</translation>
    </message>
    <message>
        <source>Run howdahctl status to see which hosts are reachable.</source>
        <translation>howdahctl status zeigt, welche Hosts erreichbar sind.</translation>
    </message>
    <message>
        <source>scheduled</source>
        <translation>geplant</translation>
    </message>
    <message>
        <source>Nothing was changed.</source>
        <translation>Nichts wurde geändert.</translation>
    </message>
    <message>
        <source>Add %1 to etcd as a learner</source>
        <translation>%1 als Learner zu etcd hinzufügen</translation>
    </message>
    <message>
        <source>Start etcd with an empty data directory</source>
        <translation>etcd mit leerem Datenverzeichnis starten</translation>
    </message>
    <message>
        <source>Promote %1 to a voting member</source>
        <translation>%1 zum stimmberechtigten Mitglied befördern</translation>
    </message>
    <message>
        <source>Stop etcd</source>
        <translation>etcd anhalten</translation>
    </message>
    <message>
        <source>no etcd member is healthy</source>
        <translation>kein etcd-Mitglied ist gesund</translation>
    </message>
    <message>
        <source>See howdahctl logs PROJECT HOST --of etcd.</source>
        <translation>Siehe howdahctl logs PROJECT HOST --of etcd.</translation>
    </message>
    <message>
        <source>The cluster is paused. Resume it (howdahctl resume PROJECT), or fail over manually (howdahctl failover PROJECT %1).</source>
        <translation>Der Cluster ist pausiert. Setzen Sie ihn fort (howdahctl resume PROJECT), oder bestimmen Sie den Leader (howdahctl failover PROJECT %1).</translation>
    </message>
    <message>
        <source>%1 may lack commits that exist only on %2. Bring %2 back online, and run howdahctl recover again. To discard those commits instead: howdahctl failover PROJECT %1</source>
        <translation>Auf %1 fehlen womöglich Commits, die nur %2 hat. Holen Sie %2 zurück, und führen Sie howdahctl recover erneut aus. Um diese Commits stattdessen aufzugeben: howdahctl failover PROJECT %1</translation>
    </message>
    <message>
        <source>See howdahctl logs PROJECT %1. If Patroni does not promote the member because it lags too much or was not the synchronous standby, run howdahctl failover PROJECT %1.</source>
        <translation>Siehe howdahctl logs PROJECT %1. Lehnt Patroni das Mitglied wegen seines Rückstands ab oder weil es nicht der synchrone Standby war, führen Sie howdahctl failover PROJECT %1 aus.</translation>
    </message>
    <message>
        <source>the cluster has lost its leader</source>
        <translation>der Cluster hat seinen Leader verloren</translation>
    </message>
    <message>
        <source>%1 has become the leader</source>
        <translation>%1 ist inzwischen der Leader</translation>
    </message>
    <message>
        <source>the cluster is paused</source>
        <translation>der Cluster ist pausiert</translation>
    </message>
    <message>
        <source>the cluster has switched to a new timeline</source>
        <translation>der Cluster hat auf eine neue Timeline gewechselt</translation>
    </message>
    <message>
        <source>etcd has quorum</source>
        <translation>etcd ein Quorum hat</translation>
    </message>
    <message>
        <source>not responding</source>
        <translation>antwortet nicht</translation>
    </message>
    <message>
        <source>etcd has no quorum after 90 s</source>
        <translation>etcd hat nach 90 s kein Quorum</translation>
    </message>
    <message>
        <source>See howdahctl logs PROJECT HOST --of etcd. If a member&apos;s data directory is corrupt, rename it (mv %1 %1.damaged) and run howdahctl recover again.</source>
        <translation>Siehe howdahctl logs PROJECT HOST --of etcd. Sind die Daten eines Mitglieds beschädigt, benennen Sie sie um (mv %1 %1.damaged), und führen Sie howdahctl recover erneut aus.</translation>
    </message>
    <message>
        <source>an etcd member is healthy; the next command runs on its host</source>
        <translation>ein etcd-Mitglied gesund ist, und auf dessen Host fortfahren</translation>
    </message>
    <message>
        <source>an etcd member is healthy; skip this step if etcd on %1 is healthy</source>
        <translation>ein etcd-Mitglied gesund ist; diesen Schritt überspringen, wenn %1 eines ist</translation>
    </message>
    <message>
        <source>the cluster has a leader</source>
        <translation>der Cluster einen Leader hat</translation>
    </message>
    <message>
        <source>PostgreSQL on %1 is starting; its log shows the progress</source>
        <translation>PostgreSQL auf %1 startet; sein Log zeigt den Fortschritt</translation>
    </message>
    <message>
        <source>%1 did not become the leader within %2 s</source>
        <translation>%1 ist nach %2 s nicht der Leader</translation>
    </message>
    <message>
        <source>%1 is running as a replica</source>
        <translation>%1 dem Leader folgt</translation>
    </message>
    <message>
        <source>%1 is still being initialized; this continues in the background</source>
        <translation>%1 wird noch aufgebaut; das läuft von selbst weiter</translation>
    </message>
    <message>
        <source>%1 is not replicating from the leader yet (state: &quot;%2&quot;)</source>
        <translation>%1 folgt dem Leader noch nicht: „%2“</translation>
    </message>
    <message>
        <source>Patroni keeps trying. Check with howdahctl status.</source>
        <translation>Patroni versucht es weiter. Prüfen Sie das mit howdahctl status.</translation>
    </message>
    <message>
        <source>all members respond, and the leader and timeline are unchanged</source>
        <translation>alle Mitglieder antworten, mit demselben Leader und derselben Timeline</translation>
    </message>
    <message>
        <source>some members are not responding</source>
        <translation>nicht alle Mitglieder antworten</translation>
    </message>
    <message>
        <source>; the cluster was not changed</source>
        <translation>; der Cluster wurde nicht geändert</translation>
    </message>
    <message>
        <source>Any files that were restored remain in %1; a restore to the same target on that member reuses them.</source>
        <translation>Bereits wiederhergestellte Dateien bleiben in %1; eine Wiederherstellung auf dasselbe Ziel auf diesem Mitglied verwendet sie weiter.</translation>
    </message>
    <message>
        <source>; Patroni was started again with the previous data</source>
        <translation>; Patroni wurde wieder mit den bisherigen Daten gestartet</translation>
    </message>
    <message>
        <source>The cluster may be down; run howdahctl recover.</source>
        <translation>Der Cluster ist möglicherweise außer Betrieb; führen Sie howdahctl recover aus.</translation>
    </message>
    <message>
        <source>The previous data is in %1.</source>
        <translation>Die bisherigen Daten liegen in %1.</translation>
    </message>
    <message>
        <source>Completed steps remain in effect; howdahctl recover shows the remaining steps.</source>
        <translation>Die abgeschlossenen Schritte bleiben wirksam; howdahctl recover zeigt, was noch fehlt.</translation>
    </message>
    <message>
        <source>done: %1 is the leader on timeline %2</source>
        <translation>fertig: %1 ist der Leader auf Timeline %2</translation>
    </message>
    <message>
        <source>done: the restored data directory is ready next to the current one</source>
        <translation>fertig: Die Kopie liegt neben den Daten des Clusters bereit</translation>
    </message>
    <message>
        <source>kept: %1</source>
        <translation>aufgehoben: %1</translation>
    </message>
    <message>
        <source>all steps ran, but the cluster has no leader</source>
        <translation>alle Schritte sind gelaufen, aber der Cluster hat keinen Leader</translation>
    </message>
    <message>
        <source>%1 is the leader, but some steps failed</source>
        <translation>%1 ist der Leader, aber nicht alle Schritte waren erfolgreich</translation>
    </message>
    <message>
        <source>Check with howdahctl status; howdahctl recover shows the remaining steps.</source>
        <translation>Prüfen Sie das mit howdahctl status; howdahctl recover zeigt, was noch fehlt.</translation>
    </message>
    <message>
        <source>%1 has no replicas yet; run howdahctl recover to take the backup and start the replicas</source>
        <translation>%1 hat noch keine Replikas; howdahctl recover erstellt das Backup und startet sie</translation>
    </message>
    <message>
        <source>waiting until %1; Howdah must keep running until then</source>
        <translation>Warten bis %1; Howdah muss bis dahin weiterlaufen</translation>
    </message>
    <message>
        <source>waiting for %1 on %2 to finish</source>
        <translation>Warten auf das Ende von %1 auf %2</translation>
    </message>
    <message>
        <source>waiting for PostgreSQL on %1 to start</source>
        <translation>Warten auf den Start von PostgreSQL auf %1</translation>
    </message>
    <message>
        <source>Update</source>
        <translation>Update</translation>
    </message>
    <message>
        <source>An update requires package repositories, but this project installs packages from a folder</source>
        <translation>Ein Update braucht Paketquellen, aber die Pakete dieses Projekts kommen aus einem Ordner</translation>
    </message>
    <message>
        <source>Install the newer packages on the hosts, then run howdahctl restart --role any.</source>
        <translation>Installieren Sie die neueren Pakete auf den Hosts, und führen Sie dann howdahctl restart --role any aus.</translation>
    </message>
    <message>
        <source>package %1 version %2 has become available since the update was reviewed; nothing was changed</source>
        <translation>%1 %2 ist seit der Prüfung des Updates erschienen; nichts wurde geändert</translation>
    </message>
    <message>
        <source>Review the new plan, then try again.</source>
        <translation>Prüfen Sie den neuen Plan, und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>canceled; operations that were already requested continue in the cluster</source>
        <translation>abgebrochen; was schon angefordert wurde, läuft im Cluster weiter</translation>
    </message>
    <message>
        <source>The hosts have changed since the plan was made; nothing was run</source>
        <translation>Die Hosts haben sich geändert, seit der Plan erstellt wurde; nichts wurde ausgeführt</translation>
    </message>
</context>
<context>
    <name>howdah::rules::Text</name>
    <message>
        <source>Use a host name, an IPv4 address or an IPv6 address.</source>
        <translation>Einen Hostnamen, eine IPv4- oder eine IPv6-Adresse angeben.</translation>
    </message>
    <message>
        <source>Specify the user in ssh.user.</source>
        <translation>Der Benutzer gehört in ssh.user.</translation>
    </message>
    <message>
        <source>Remove the URL scheme.</source>
        <translation>Das Schema weglassen.</translation>
    </message>
    <message>
        <source>Write an IPv6 address without brackets, and specify the port in ssh.port.</source>
        <translation>Eine IPv6-Adresse ohne Klammern schreiben; der Port gehört in ssh.port.</translation>
    </message>
    <message>
        <source>Specify the port in ssh.port.</source>
        <translation>Der Port gehört in ssh.port.</translation>
    </message>
    <message>
        <source>Link-local addresses with a zone do not work between hosts; use a routable one.</source>
        <translation>Link-lokale Adressen mit Zone gehen zwischen Hosts nicht; eine geroutete nehmen.</translation>
    </message>
    <message>
        <source>Specify a single address, not a network.</source>
        <translation>Eine Adresse angeben, kein Netz.</translation>
    </message>
    <message>
        <source>invalid address &quot;%1&quot; for host %2</source>
        <translation>„%1“ ist keine Adresse (%2)</translation>
    </message>
    <message>
        <source>the wildcard address %1 cannot be the address of %2</source>
        <translation>%1 steht für jede Adresse, nicht für %2</translation>
    </message>
    <message>
        <source>Use the host&apos;s own address.</source>
        <translation>Die Adresse des Hosts selbst nehmen.</translation>
    </message>
    <message>
        <source>%1 has no address</source>
        <translation>%1 hat keine Adresse</translation>
    </message>
    <message>
        <source>Specify the host name or IP address for SSH.</source>
        <translation>Angeben, wohin SSH verbindet.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address %3</source>
        <translation>%1 und %2 haben dieselbe Adresse %3</translation>
    </message>
    <message>
        <source>List each host once, with all of its roles.</source>
        <translation>Ein Host steht einmal in der Datei, mit allen seinen Rollen.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same cluster address %3</source>
        <translation>%1 und %2 würden einander unter derselben Adresse %3 erreichen</translation>
    </message>
    <message>
        <source>Set cluster_address to the address at which the other hosts reach this host.</source>
        <translation>cluster_address auf die Adresse setzen, die die anderen Hosts sehen.</translation>
    </message>
    <message>
        <source>the other hosts cannot reach %1 at %2</source>
        <translation>die anderen Hosts erreichen %1 nicht unter %2</translation>
    </message>
    <message>
        <source>the S3 repository has no endpoint</source>
        <translation>das S3-Repository hat keinen Endpunkt</translation>
    </message>
    <message>
        <source>Specify a host name, such as s3.eu-central-1.amazonaws.com.</source>
        <translation>Den Host angeben, etwa s3.eu-central-1.amazonaws.com.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is a URL, not a host name</source>
        <translation>„%1“ ist eine URL, kein Hostname</translation>
    </message>
    <message>
        <source>Remove the URL scheme; pgBackRest always uses TLS.</source>
        <translation>Das Schema weglassen; pgBackRest spricht immer TLS.</translation>
    </message>
    <message>
        <source>the endpoint &quot;%1&quot; contains a path</source>
        <translation>„%1“ enthält einen Pfad</translation>
    </message>
    <message>
        <source>Specify the bucket in backup.s3.bucket and the path in backup.path.</source>
        <translation>Der Bucket gehört in backup.s3.bucket, der Pfad in backup.path.</translation>
    </message>
    <message>
        <source>the endpoint &quot;%1&quot; contains a port</source>
        <translation>„%1“ enthält einen Port</translation>
    </message>
    <message>
        <source>Specify the port in backup.s3.port.</source>
        <translation>Der Port gehört in backup.s3.port.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name</source>
        <translation>„%1“ ist kein Hostname</translation>
    </message>
    <message>
        <source>%1 is an IP address, but certificates are verified against host names</source>
        <translation>%1 ist eine Adresse, und Zertifikate werden mit Namen verglichen</translation>
    </message>
    <message>
        <source>Use the host name in the server&apos;s certificate.</source>
        <translation>Den Namen nehmen, der im Zertifikat steht.</translation>
    </message>
    <message>
        <source>the S3 repository has no bucket</source>
        <translation>das S3-Repository hat keinen Bucket</translation>
    </message>
    <message>
        <source>Specify an existing bucket; Howdah does not create buckets.</source>
        <translation>Ihn angeben; Howdah legt keine Buckets an.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid bucket name</source>
        <translation>„%1“ ist kein Bucket-Name</translation>
    </message>
    <message>
        <source>Use 3 to 63 lowercase letters, digits, dots and dashes, without s3:// or a path.</source>
        <translation>3 bis 63 Kleinbuchstaben, Ziffern, Punkte und Striche, ohne s3:// und Pfad.</translation>
    </message>
    <message>
        <source>the bucket name contains a dot, so certificates for *.%1 do not match it</source>
        <translation>ein Punkt im Namen des Buckets: Zertifikate für *.%1 decken ihn nicht ab</translation>
    </message>
    <message>
        <source>the S3 repository has no region</source>
        <translation>das S3-Repository hat keine Region</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid region</source>
        <translation>„%1“ ist keine Region</translation>
    </message>
    <message>
        <source>Use the provider&apos;s region name; self-hosted servers usually accept us-east-1.</source>
        <translation>Sie wie der Anbieter nennen; eigene Server nehmen meist us-east-1.</translation>
    </message>
    <message>
        <source>%1 is not a valid port number</source>
        <translation>%1 ist kein Port</translation>
    </message>
    <message>
        <source>Use a port from 1 to 65535.</source>
        <translation>1 bis 65535 nehmen.</translation>
    </message>
    <message>
        <source>%1 is a system directory</source>
        <translation>%1 gehört dem Betriebssystem</translation>
    </message>
    <message>
        <source>Specify a shared mount, such as /pgbackrest.</source>
        <translation>Das gemeinsame Verzeichnis angeben, etwa /pgbackrest.</translation>
    </message>
    <message>
        <source>%1 is on the local disk %2: other hosts cannot read the backups, and losing a host loses its backups</source>
        <translation>%1 liegt auf der eigenen Platte %2 der Hosts: ein Backup geht mit seinem Host verloren, und die anderen sehen es nicht</translation>
    </message>
    <message>
        <source>Specify a mount shared by all PostgreSQL hosts.</source>
        <translation>Ein Verzeichnis angeben, das alle PostgreSQL-Hosts teilen.</translation>
    </message>
    <message>
        <source>the backup repository %1 is in the same location as the data it protects</source>
        <translation>%1 liegt neben den Daten, die es sichern soll</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is a cron expression, not a systemd calendar event</source>
        <translation>„%1“ ist eine Zeile für cron</translation>
    </message>
    <message>
        <source>Use systemd calendar syntax, such as &quot;Sun *-*-* 01:00:00&quot;, and test it with systemd-analyze calendar.</source>
        <translation>Für systemd schreiben: „Sun *-*-* 01:00:00“; mit systemd-analyze calendar zu prüfen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid systemd calendar event</source>
        <translation>„%1“ ist kein Kalenderausdruck</translation>
    </message>
    <message>
        <source>invalid number of differential backups to retain: %1</source>
        <translation>%1 Backups lassen sich nicht aufbewahren</translation>
    </message>
    <message>
        <source>Use 1 or more.</source>
        <translation>1 oder mehr nehmen.</translation>
    </message>
    <message>
        <source>no backups are scheduled, so WAL accumulates in the repository</source>
        <translation>keine Backups geplant; WAL sammelt sich im Repository</translation>
    </message>
    <message>
        <source>no full backups are scheduled, so the first full backup never expires</source>
        <translation>keine vollen Backups geplant; das erste wird nie entfernt</translation>
    </message>
    <message>
        <source>Set a schedule, such as &quot;Sun *-*-* 01:00:00&quot;.</source>
        <translation>Angeben, etwa „Sun *-*-* 01:00:00“.</translation>
    </message>
    <message>
        <source>backups are disabled: replicas do not protect against accidental data changes</source>
        <translation>keine Backups: Replikas übernehmen jeden Fehler sofort</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid absolute path</source>
        <translation>„%1“ ist kein einfacher absoluter Pfad</translation>
    </message>
    <message>
        <source>Start the path with / and use only letters, digits, dots, dashes and underscores.</source>
        <translation>Mit / beginnen; Buchstaben, Ziffern, Punkte, Striche und Unterstriche.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid role name</source>
        <translation>„%1“ ist kein Rollenname</translation>
    </message>
    <message>
        <source>Use up to 63 letters, digits, _, $ and -, starting with a letter.</source>
        <translation>Mit einem Buchstaben beginnen; Buchstaben, Ziffern, _, $ und -, höchstens 63.</translation>
    </message>
    <message>
        <source>the role name &quot;%1&quot; is reserved</source>
        <translation>der Rollenname „%1“ ist reserviert</translation>
    </message>
    <message>
        <source>Choose another owner for %1.</source>
        <translation>Für %1 einen anderen Eigentümer wählen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid extension name</source>
        <translation>„%1“ ist keine Erweiterung</translation>
    </message>
    <message>
        <source>Use the same name as in CREATE EXTENSION, such as postgis.</source>
        <translation>So schreiben, wie CREATE EXTENSION sie nimmt, etwa postgis.</translation>
    </message>
    <message>
        <source>extension %1 of database %2 is not installed on the hosts</source>
        <translation>die Erweiterung %1 von %2 wird auf den Hosts nicht installiert</translation>
    </message>
    <message>
        <source>Add &quot;%1&quot; to postgres.extensions.</source>
        <translation>„%1“ zu postgres.extensions hinzufügen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid database name</source>
        <translation>„%1“ ist kein Datenbankname</translation>
    </message>
    <message>
        <source>the database name &quot;%1&quot; is reserved</source>
        <translation>der Datenbankname „%1“ ist reserviert</translation>
    </message>
    <message>
        <source>Choose another one.</source>
        <translation>Einen anderen wählen.</translation>
    </message>
    <message>
        <source>database &quot;%1&quot; is listed twice</source>
        <translation>die Datenbank „%1“ steht zweimal in der Liste</translation>
    </message>
    <message>
        <source>Merge the two entries.</source>
        <translation>Ihre Erweiterungen in einen Eintrag schreiben.</translation>
    </message>
    <message>
        <source>Use a dedicated directory, such as /data1.</source>
        <translation>Ein eigenes Verzeichnis nehmen, etwa /data1.</translation>
    </message>
    <message>
        <source>Start the path with / and use only letters, digits, dots, dashes and underscores, with no trailing /.</source>
        <translation>Mit / beginnen; Buchstaben, Ziffern, Punkte, Striche und Unterstriche, ohne / am Ende.</translation>
    </message>
    <message>
        <source>%1 is listed twice</source>
        <translation>%1 steht zweimal in der Liste</translation>
    </message>
    <message>
        <source>Remove one of the two.</source>
        <translation>Eines von beiden entfernen.</translation>
    </message>
    <message>
        <source>%1 has a device for %2, which is not a mount point in the project</source>
        <translation>%1 hat ein Gerät für %2, das kein Einhängepunkt des Projekts ist</translation>
    </message>
    <message>
        <source>Add the mount point to disks.mount_points, or remove the device.</source>
        <translation>Ihn zu disks.mount_points hinzufügen oder das Gerät entfernen.</translation>
    </message>
    <message>
        <source>invalid device name &quot;%1&quot; for host %2</source>
        <translation>„%1“ ist kein Gerät (%2)</translation>
    </message>
    <message>
        <source>Use a path under /dev, preferably in /dev/disk/by-id.</source>
        <translation>Einen Namen unter /dev nehmen, am besten aus /dev/disk/by-id.</translation>
    </message>
    <message>
        <source>device %1 on %2 is assigned to both %3 and %4</source>
        <translation>%1 ist auf %2 zweimal genannt: für %3 und für %4</translation>
    </message>
    <message>
        <source>Use a separate device for each mount point.</source>
        <translation>Jeder Einhängepunkt braucht ein eigenes Gerät.</translation>
    </message>
    <message>
        <source>%1 has no device for %2</source>
        <translation>%1 hat kein Gerät für %2</translation>
    </message>
    <message>
        <source>Specify the block device to format for this mount point.</source>
        <translation>Das Blockgerät angeben, das dort formatiert werden soll.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a PostgreSQL host in the project</source>
        <translation>„%1“ ist kein PostgreSQL-Host des Projekts</translation>
    </message>
    <message>
        <source>Specify a PostgreSQL host, or remove the entry.</source>
        <translation>Einen der Hosts angeben oder die Erlaubnis entfernen.</translation>
    </message>
    <message>
        <source>the disks.allow_wipe entry for %1 does not specify a device</source>
        <translation>die Erlaubnis zum Löschen auf %1 nennt kein Gerät</translation>
    </message>
    <message>
        <source>the data directory is on the system disk, although the project has data disks</source>
        <translation>die Daten bleiben auf der Systemplatte, obwohl das Projekt Platten hat</translation>
    </message>
    <message>
        <source>Set postgres.data_parent to one of the mount points.</source>
        <translation>Auf einen der Einhängepunkte setzen.</translation>
    </message>
    <message>
        <source>%1 is not on any of the project&apos;s disks (%2)</source>
        <translation>%1 liegt auf keiner der Platten des Projekts (%2)</translation>
    </message>
    <message>
        <source>Set postgres.data_parent to a mount point or a directory under one.</source>
        <translation>Auf einen Einhängepunkt oder ein Verzeichnis darunter setzen.</translation>
    </message>
    <message>
        <source>disk preparation is enabled, but no mount point is defined</source>
        <translation>Platten sollen vorbereitet werden, und kein Einhängepunkt ist genannt</translation>
    </message>
    <message>
        <source>Add a mount point, or set disks.mode to none.</source>
        <translation>Mindestens einen nennen oder disks.mode auf none setzen.</translation>
    </message>
    <message>
        <source>the mount points are ignored because disks.mode is none</source>
        <translation>Einhängepunkte sind genannt, und disks.mode none rührt sie nicht an</translation>
    </message>
    <message>
        <source>Set disks.mode to format or ownership, or remove the mount points.</source>
        <translation>Auf format oder ownership setzen oder die Einhängepunkte entfernen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid address</source>
        <translation>„%1“ ist keine Adresse</translation>
    </message>
    <message>
        <source>Use 127.0.0.1, an address of the load balancer, or *.</source>
        <translation>127.0.0.1, eine Adresse der Hosts oder * nehmen.</translation>
    </message>
    <message>
        <source>the statistics page would be accessible without authentication at %1</source>
        <translation>die Statistikseite wäre unter %1 für alle offen</translation>
    </message>
    <message>
        <source>Set haproxy.stats_user, or keep 127.0.0.1.</source>
        <translation>haproxy.stats_user setzen oder 127.0.0.1 behalten.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid user name</source>
        <translation>„%1“ ist kein Benutzername</translation>
    </message>
    <message>
        <source>Use letters, digits, dots, dashes and underscores.</source>
        <translation>Buchstaben, Ziffern, Punkte, Striche und Unterstriche nehmen.</translation>
    </message>
    <message>
        <source>Specify only the user name, without spaces.</source>
        <translation>Nur den Benutzer nennen, ohne Leerzeichen.</translation>
    </message>
    <message>
        <source>Use a port from 1 to 65535, or omit it to use the port from ~/.ssh/config.</source>
        <translation>1 bis 65535 nehmen, oder weglassen für das, was ~/.ssh/config sagt.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid file name</source>
        <translation>„%1“ ist kein Dateiname</translation>
    </message>
    <message>
        <source>Specify the path of the private key file, not its contents.</source>
        <translation>Die Datei des privaten Schlüssels nennen, nicht ihren Inhalt.</translation>
    </message>
    <message>
        <source>jump host &quot;%1&quot; is not of the form [user@]host[:port]</source>
        <translation>„%1“ hat nicht die Form [user@]host[:port]</translation>
    </message>
    <message>
        <source>Specify a single jump host. Configure chains of jump hosts in ~/.ssh/config.</source>
        <translation>Einen Sprunghost nennen; Ketten gehören in ~/.ssh/config.</translation>
    </message>
    <message>
        <source>host %1 has no name</source>
        <translation>Host %1 hat keinen Namen</translation>
    </message>
    <message>
        <source>Enter a short, unique name, such as pg1.</source>
        <translation>Ihm einen kurzen eindeutigen geben, etwa pg1.</translation>
    </message>
    <message>
        <source>Use up to 63 letters, digits, dashes and dots, starting and ending with a letter or digit.</source>
        <translation>Buchstaben, Ziffern, Striche und Punkte, höchstens 63, am Anfang und am Ende Buchstabe oder Ziffer.</translation>
    </message>
    <message>
        <source>two hosts are named &quot;%1&quot;</source>
        <translation>zwei Hosts heißen „%1“</translation>
    </message>
    <message>
        <source>Rename one of the hosts; host names are case-insensitive.</source>
        <translation>Einen umbenennen; Groß- und Kleinschreibung gelten als gleich.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; and &quot;%2&quot; would share the replication slot &quot;%3&quot;</source>
        <translation>„%1“ und „%2“ teilten sich den Replikations-Slot „%3“</translation>
    </message>
    <message>
        <source>Rename one of the hosts; dashes, dots and underscores are equivalent in slot names.</source>
        <translation>Einen umbenennen: Striche, Punkte und Unterstriche gelten als gleich.</translation>
    </message>
    <message>
        <source>the project has no ID</source>
        <translation>das Projekt hat keine Kennung</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid UUID</source>
        <translation>„%1“ ist keine UUID</translation>
    </message>
    <message>
        <source>The project&apos;s secrets are stored under this ID. Generate one with `howdahctl new` or uuidgen.</source>
        <translation>Unter ihr liegen die Geheimnisse: `howdahctl new` schreibt eine, uuidgen auch.</translation>
    </message>
    <message>
        <source>the cluster has no name</source>
        <translation>der Cluster hat keinen Namen</translation>
    </message>
    <message>
        <source>Enter a short name, such as prod.</source>
        <translation>Ihm einen kurzen geben, etwa prod.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid cluster name</source>
        <translation>„%1“ ist kein Cluster-Name</translation>
    </message>
    <message>
        <source>Use up to 40 lowercase letters, digits, _ and -, starting with a letter. The name becomes part of file and service names.</source>
        <translation>Kleinbuchstaben, Ziffern, _ und -, am Anfang ein Buchstabe, höchstens 40; er wird Teil von Datei- und Dienstnamen.</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 hat keine Rolle</translation>
    </message>
    <message>
        <source>Assign the postgres, etcd or haproxy role, or remove the host.</source>
        <translation>Ihm postgres, etcd oder haproxy geben oder den Host entfernen.</translation>
    </message>
    <message>
        <source>packages.source is custom, but packages.repository.definition is empty</source>
        <translation>das eigene Paket-Repository hat keine Definition</translation>
    </message>
    <message>
        <source>Paste the contents of the repository&apos;s .sources (deb822) or .repo file.</source>
        <translation>Den Text seiner .sources- (deb822) oder .repo-Datei einfügen.</translation>
    </message>
    <message>
        <source>the package repository definition contains a user name or password</source>
        <translation>die Definition enthält Benutzername oder Passwort des Paket-Repositorys</translation>
    </message>
    <message>
        <source>the package repository definition uses the old one-line format</source>
        <translation>die Definition hat die alte einzeilige Form</translation>
    </message>
    <message>
        <source>Use the deb822 format, with Types, URIs, Suites and Components on separate lines.</source>
        <translation>Als deb822 schreiben: Types, URIs, Suites, Components, je auf eigener Zeile.</translation>
    </message>
    <message>
        <source>the package repository definition contains no URL</source>
        <translation>die Definition nennt keine Adresse eines Paket-Repositorys</translation>
    </message>
    <message>
        <source>Add a &quot;URIs:&quot; line (deb822) or a &quot;baseurl=&quot; line (.repo file).</source>
        <translation>deb822 hat eine Zeile „URIs:“, eine .repo-Datei „baseurl=“.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid list of package names</source>
        <translation>„%1“ ist kein Name von Paketen</translation>
    </message>
    <message>
        <source>Use apt or dnf package names, separated by spaces.</source>
        <translation>So nennen, wie apt oder dnf sie kennen, mit Leerzeichen dazwischen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a known component or one of the project&apos;s extensions</source>
        <translation>„%1“ ist weder eine Komponente noch eine der Erweiterungen des Projekts</translation>
    </message>
    <message>
        <source>Valid names: %1.</source>
        <translation>Bekannt sind %1.</translation>
    </message>
    <message>
        <source>packages.repository is ignored because packages.source is not custom</source>
        <translation>das Paket-Repository ist beschrieben, und packages.source ist nicht custom</translation>
    </message>
    <message>
        <source>Set packages.source to custom, or remove packages.repository.</source>
        <translation>packages.source auf custom setzen oder das Paket-Repository entfernen.</translation>
    </message>
    <message>
        <source>Specify the directory that contains the postgres executable.</source>
        <translation>Das Verzeichnis nennen, in dem das Programm postgres liegt.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid package name</source>
        <translation>„%1“ ist kein Paketname</translation>
    </message>
    <message>
        <source>Use one apt or dnf package name per entry.</source>
        <translation>Ein Paket je Eintrag, wie apt oder dnf es kennen.</translation>
    </message>
    <message>
        <source>Patroni sets it on PostgreSQL&apos;s command line</source>
        <translation>Patroni setzt ihn auf der Kommandozeile von PostgreSQL</translation>
    </message>
    <message>
        <source>Patroni sets it according to the member&apos;s role</source>
        <translation>Patroni setzt ihn nach der Rolle des Mitglieds</translation>
    </message>
    <message>
        <source>it is controlled by the backup settings</source>
        <translation>die Backup-Einstellungen bestimmen ihn</translation>
    </message>
    <message>
        <source>Howdah sets it only during a restore</source>
        <translation>Howdah setzt ihn nur bei einer Wiederherstellung</translation>
    </message>
    <message>
        <source>Howdah expects the file in its default location</source>
        <translation>Howdah kennt die Datei an ihrem üblichen Ort</translation>
    </message>
    <message>
        <source>it is controlled by postgres.port</source>
        <translation>postgres.port bestimmt ihn</translation>
    </message>
    <message>
        <source>replicas must stay readable, so Patroni keeps it on</source>
        <translation>Replikas müssen lesbar bleiben, darum lässt Patroni ihn an</translation>
    </message>
    <message>
        <source>pg_rewind needs it, so Patroni keeps it on</source>
        <translation>pg_rewind braucht ihn, darum lässt Patroni ihn an</translation>
    </message>
    <message>
        <source>it is controlled by patroni.synchronous_mode</source>
        <translation>patroni.synchronous_mode bestimmt ihn</translation>
    </message>
    <message>
        <source>it is controlled by postgres.data_parent</source>
        <translation>postgres.data_parent bestimmt ihn</translation>
    </message>
    <message>
        <source>Patroni and pgBackRest use the default socket directory</source>
        <translation>Patroni und pgBackRest benutzen den üblichen</translation>
    </message>
    <message>
        <source>it is controlled by postgres.data_checksums</source>
        <translation>postgres.data_checksums bestimmt ihn</translation>
    </message>
    <message>
        <source>wal_level %1 does not support replication</source>
        <translation>mit wal_level %1 gibt es keine Replikas</translation>
    </message>
    <message>
        <source>Use replica or logical.</source>
        <translation>replica oder logical nehmen.</translation>
    </message>
    <message>
        <source>password_encryption is %1, but the hosts accept only scram-sha-256</source>
        <translation>password_encryption %1: die Hosts nehmen nur scram-sha-256 an</translation>
    </message>
    <message>
        <source>Remove the line.</source>
        <translation>Die Zeile entfernen.</translation>
    </message>
    <message>
        <source>%1 is off: a host crash can corrupt the data</source>
        <translation>%1 aus: ein Absturz des Hosts kann die Daten zerstören</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be lowercase</source>
        <translation>„%1“ muss klein geschrieben werden</translation>
    </message>
    <message>
        <source>Write it as %1.</source>
        <translation>Als %1 schreiben.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid parameter name</source>
        <translation>„%1“ ist kein Parameter</translation>
    </message>
    <message>
        <source>Use the same name as in postgresql.conf, such as work_mem.</source>
        <translation>So schreiben wie in postgresql.conf, etwa work_mem.</translation>
    </message>
    <message>
        <source>the parameter %1 cannot be overridden: %2</source>
        <translation>der Parameter %1 lässt sich nicht überschreiben: %2</translation>
    </message>
    <message>
        <source>the value of %1 contains a line break or another control character</source>
        <translation>der Wert von %1 enthält einen Zeilenumbruch oder ein anderes Steuerzeichen</translation>
    </message>
    <message>
        <source>Write it on one line.</source>
        <translation>In eine Zeile schreiben.</translation>
    </message>
    <message>
        <source>%1 s is less than Patroni&apos;s minimum for this setting</source>
        <translation>%1 s ist weniger als Patronis Minimum</translation>
    </message>
    <message>
        <source>Use %1 or more.</source>
        <translation>%1 oder mehr nehmen.</translation>
    </message>
    <message>
        <source>loop_wait + 2 × retry_timeout (%1 s) exceeds ttl (%2 s): the leader could lose the leader lock while waiting for etcd</source>
        <translation>loop_wait + 2 · retry_timeout sind %1 s, mehr als die ttl von %2 s: ein Leader, der auf etcd wartet, verlöre seine Sperre</translation>
    </message>
    <message>
        <source>Raise ttl to %1, or lower loop_wait or retry_timeout.</source>
        <translation>ttl auf %1 erhöhen oder die anderen beiden senken.</translation>
    </message>
    <message>
        <source>strict synchronous mode with one PostgreSQL host: no write could ever commit</source>
        <translation>strict mit einem PostgreSQL-Host: kein Schreiben würde je bestätigt</translation>
    </message>
    <message>
        <source>Set patroni.synchronous_mode to off, or add PostgreSQL hosts.</source>
        <translation>off nehmen oder Hosts hinzufügen.</translation>
    </message>
    <message>
        <source>strict synchronous mode with two PostgreSQL hosts: writes stop when either host is down</source>
        <translation>strict mit zwei PostgreSQL-Hosts: fällt einer aus, steht das Schreiben still</translation>
    </message>
    <message>
        <source>Set patroni.synchronous_mode to on, or add a third PostgreSQL host.</source>
        <translation>on nehmen oder einen dritten Host hinzufügen.</translation>
    </message>
    <message>
        <source>synchronous mode with one PostgreSQL host: there is no replica to act as synchronous standby</source>
        <translation>on mit einem PostgreSQL-Host: es gibt keine Replika, auf die zu warten wäre</translation>
    </message>
    <message>
        <source>Add PostgreSQL hosts, or set patroni.synchronous_mode to off.</source>
        <translation>Hosts hinzufügen oder off nehmen.</translation>
    </message>
    <message>
        <source>invalid maximum replication lag: %1 bytes</source>
        <translation>%1 Bytes Rückstand gibt es nicht</translation>
    </message>
    <message>
        <source>Use 0 or more; a typical value is 1048576.</source>
        <translation>0 oder mehr nehmen; üblich ist 1048576.</translation>
    </message>
    <message>
        <source>port %1 is a privileged port, and the service does not run as root</source>
        <translation>Port %1 darf nur root öffnen, und der Dienst läuft nicht als root</translation>
    </message>
    <message>
        <source>Use a port from 1024 to 65535.</source>
        <translation>1024 bis 65535 nehmen.</translation>
    </message>
    <message>
        <source>port %1 is already used by %2 on %3</source>
        <translation>Port %1 ist auf %3 schon von %2 belegt</translation>
    </message>
    <message>
        <source>PostgreSQL %1 has reached end of life</source>
        <translation>PostgreSQL %1 bekommt keine Korrekturen mehr</translation>
    </message>
    <message>
        <source>Use %1 or newer.</source>
        <translation>%1 oder neuer nehmen.</translation>
    </message>
    <message>
        <source>%1 is not a valid PostgreSQL major version</source>
        <translation>%1 ist keine Hauptversion</translation>
    </message>
    <message>
        <source>Use a number such as 17, or omit it to use the package source&apos;s default version.</source>
        <translation>Eine Zahl wie 17 nehmen, oder weglassen für das, was die Pakete bieten.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid network</source>
        <translation>„%1“ ist kein Netz</translation>
    </message>
    <message>
        <source>For a single address, write %1/%2.</source>
        <translation>Für diese eine Adresse %1/%2 schreiben.</translation>
    </message>
    <message>
        <source>Use CIDR notation, such as 10.1.0.0/16 or fd00:1::/32.</source>
        <translation>Als 10.1.0.0/16 oder fd00:1::/32 schreiben.</translation>
    </message>
    <message>
        <source>%1 allows login attempts from any address</source>
        <translation>%1 lässt die ganze Welt Passwörter probieren</translation>
    </message>
    <message>
        <source>List only the networks of your clients.</source>
        <translation>Die Netze der Clients nennen.</translation>
    </message>
    <message>
        <source>%1 matches the entire /%2 network, not a single address</source>
        <translation>%1 meint das ganze Netz von /%2, nicht eine Adresse</translation>
    </message>
    <message>
        <source>For a single address, use /%1.</source>
        <translation>Für eine Adresse /%1 nehmen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid locale name</source>
        <translation>„%1“ ist keine Locale</translation>
    </message>
    <message>
        <source>Use a locale that `locale -a` lists on the hosts; C.UTF-8 is always available.</source>
        <translation>Eine nehmen, die `locale -a` auf den Hosts nennt; C.UTF-8 gibt es überall.</translation>
    </message>
    <message>
        <source>the project has no host &quot;%1&quot;</source>
        <translation>das Projekt hat keinen Host „%1“</translation>
    </message>
    <message>
        <source>Specify a PostgreSQL host, or omit the setting to use the first one.</source>
        <translation>Einen PostgreSQL-Host nennen, oder weglassen für den ersten.</translation>
    </message>
    <message>
        <source>%1 does not have the postgres role</source>
        <translation>%1 hat nicht die Rolle postgres</translation>
    </message>
    <message>
        <source>no host has the etcd role</source>
        <translation>kein Host hat die Rolle etcd</translation>
    </message>
    <message>
        <source>Assign the etcd role to three hosts, such as the PostgreSQL hosts.</source>
        <translation>Sie drei Hosts geben; die PostgreSQL-Hosts genügen.</translation>
    </message>
    <message>
        <source>only one etcd member: if its host fails, the cluster becomes read-only</source>
        <translation>ein etcd-Mitglied: fällt sein Host aus, ist der Cluster nur noch lesbar</translation>
    </message>
    <message>
        <source>Assign the etcd role to three hosts.</source>
        <translation>Die Rolle etcd drei Hosts geben.</translation>
    </message>
    <message>
        <source>too many etcd members (%1): every etcd write waits for a majority of them</source>
        <translation>%1 etcd-Mitglieder: jedes Schreiben wartet auf ihre Mehrheit</translation>
    </message>
    <message>
        <source>Use 3 or 5 members, and no more than 7.</source>
        <translation>3 oder 5 behalten, höchstens 7.</translation>
    </message>
    <message>
        <source>Assign the etcd role to a third host, such as the HAProxy host.</source>
        <translation>Die Rolle einem dritten Host geben, etwa dem HAProxy-Host.</translation>
    </message>
    <message>
        <source>Use %1 or %2 members.</source>
        <translation>%1 oder %2 nehmen.</translation>
    </message>
    <message>
        <source>no host has the postgres role</source>
        <translation>kein Host hat die Rolle postgres</translation>
    </message>
    <message>
        <source>Assign the postgres role to three hosts.</source>
        <translation>Sie drei Hosts geben.</translation>
    </message>
    <message>
        <source>only one PostgreSQL host: there is no replica to fail over to</source>
        <translation>ein PostgreSQL-Host: es gibt keine Replika für einen Failover</translation>
    </message>
    <message>
        <source>Add two more hosts with the postgres role.</source>
        <translation>Zwei weitere Hosts mit der Rolle postgres hinzufügen.</translation>
    </message>
    <message>
        <source>only two PostgreSQL hosts: one failure leaves no replica</source>
        <translation>zwei PostgreSQL-Hosts: nach einem Ausfall bleibt keine Replika</translation>
    </message>
    <message>
        <source>Add a third host with the postgres role.</source>
        <translation>Einen dritten Host mit der Rolle postgres hinzufügen.</translation>
    </message>
    <message>
        <source>the project has no hosts</source>
        <translation>das Projekt hat keine Hosts</translation>
    </message>
    <message>
        <source>Add three hosts, each with the postgres and etcd roles.</source>
        <translation>Drei hinzufügen, jeden mit den Rollen postgres und etcd.</translation>
    </message>
    <message>
        <source>no host has the haproxy role: clients must find the leader themselves</source>
        <translation>kein Host hat die Rolle haproxy: Clients müssen den Leader selbst finden</translation>
    </message>
    <message>
        <source>Assign the haproxy role to a host, or list all hosts in the client connection string with target_session_attrs=read-write.</source>
        <translation>Die Rolle einem Host geben, oder im Verbindungstext der Clients alle Hosts nennen mit target_session_attrs=read-write.</translation>
    </message>
    <message>
        <source>could not verify that &quot;%1&quot; is a valid systemd calendar event</source>
        <translation>ob „%1“ ein Kalenderereignis ist, kann nur systemd sagen</translation>
    </message>
    <message>
        <source>Test the schedule on a host: systemd-analyze calendar &quot;%1&quot;.</source>
        <translation>Auf einem Host prüfen: systemd-analyze calendar &quot;%1&quot;.</translation>
    </message>
    <message>
        <source>backups are disabled: backup.s3 is configured, but backup.type is not s3</source>
        <translation>keine Backups: backup.s3 beschreibt ein Repository, und backup.type benutzt es nicht</translation>
    </message>
    <message>
        <source>Set backup.type to s3.</source>
        <translation>backup.type auf s3 setzen.</translation>
    </message>
    <message>
        <source>Specify the device by its stable ID, as shown in the error from `howdahctl plan`.</source>
        <translation>Das Gerät mit seiner festen Kennung nennen, wie die Ablehnung von `howdahctl plan` es tut.</translation>
    </message>
    <message>
        <source>it is controlled by the security settings</source>
        <translation>der Abschnitt security bestimmt ihn</translation>
    </message>
    <message>
        <source>invalid backup retention period: %1 days</source>
        <translation>Backups können nicht %1 Tage aufbewahrt werden</translation>
    </message>
    <message>
        <source>only one of the load balancers has the address %1</source>
        <translation>nur einer der Load-Balancer hat die Adresse %1</translation>
    </message>
    <message>
        <source>Use 127.0.0.1 or *, because the setting applies to all load balancers.</source>
        <translation>127.0.0.1 oder * verwenden: Jeder Load-Balancer bekommt dieselbe Einstellung.</translation>
    </message>
    <message>
        <source>the host name &quot;%1&quot; is reserved because it conflicts with the name of a cluster secret</source>
        <translation>„%1“ heißt schon ein Geheimnis des Clusters</translation>
    </message>
    <message>
        <source>Certificates are stored under the host name. Use another name, such as pg1.</source>
        <translation>Zertifikate werden unter den Namen der Hosts aufbewahrt: einen anderen verwenden, etwa pg1.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid replication slot name</source>
        <translation>„%1“ ist kein Name für einen Replikationsslot</translation>
    </message>
    <message>
        <source>Use up to 63 lowercase letters, digits and underscores.</source>
        <translation>Kleinbuchstaben, Ziffern und _ verwenden, höchstens 63.</translation>
    </message>
    <message>
        <source>the replication slot name &quot;%1&quot; is already in use</source>
        <translation>den Replikationsslot „%1“ gibt es schon</translation>
    </message>
    <message>
        <source>Choose another name. Each member&apos;s name is reserved for its own slot.</source>
        <translation>Einen anderen Namen wählen; der eines Mitglieds gehört dessen eigenem Slot.</translation>
    </message>
    <message>
        <source>replication slot %1 has no database</source>
        <translation>der Replikationsslot %1 braucht eine Datenbank</translation>
    </message>
    <message>
        <source>Set the database for this logical slot.</source>
        <translation>Die nennen, deren Änderungen über ihn gelesen werden.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid output plugin name</source>
        <translation>„%1“ ist kein Ausgabe-Plugin</translation>
    </message>
    <message>
        <source>Use pgoutput for PostgreSQL subscriptions.</source>
        <translation>Für Subscriptions von PostgreSQL pgoutput verwenden.</translation>
    </message>
    <message>
        <source>wal_level %1 does not support logical replication slots</source>
        <translation>mit wal_level %1 gibt es keine logischen Replikationsslots</translation>
    </message>
    <message>
        <source>%2 is outside the valid range for parameter %1</source>
        <translation>%1 %2 liegt außerhalb dessen, was PostgreSQL annimmt</translation>
    </message>
    <message>
        <source>The valid range is %1 to %2%3.</source>
        <translation>Möglich sind %1 bis %2%3.</translation>
    </message>
    <message>
        <source>invalid value for parameter %2: %1</source>
        <translation>PostgreSQL kann %1 nicht als Wert von %2 lesen</translation>
    </message>
    <message>
        <source>Write a number with one of these units: %1.</source>
        <translation>Eine Zahl mit einer dieser Einheiten schreiben: %1.</translation>
    </message>
    <message>
        <source>Write a number without a unit.</source>
        <translation>Eine Zahl ohne Einheit schreiben.</translation>
    </message>
    <message>
        <source>Valid values: %1.</source>
        <translation>Möglich sind %1.</translation>
    </message>
    <message>
        <source>PostgreSQL has no parameter %1</source>
        <translation>PostgreSQL hat keinen Parameter %1</translation>
    </message>
    <message>
        <source>PostgreSQL %1 has no parameter %2</source>
        <translation>PostgreSQL %1 hat keinen Parameter %2</translation>
    </message>
    <message>
        <source>Remove the line: it has no effect.</source>
        <translation>Die Zeile entfernen: sie hat keine Wirkung.</translation>
    </message>
    <message>
        <source>The setting has no effect. Did you mean %1?</source>
        <translation>Ohne Wirkung. Vielleicht war %1 gemeint.</translation>
    </message>
    <message>
        <source>Use a network in CIDR notation, such as 10.1.0.0/16 or fd00:1::/32, or the keyword all.</source>
        <translation>Ein Netz als 10.1.0.0/16 oder fd00:1::/32 schreiben, oder das Wort all.</translation>
    </message>
    <message>
        <source>peer authentication is only supported for connection type local.</source>
        <translation>peer fragt den Host, wer angemeldet ist, und geht nur mit der Art local.</translation>
    </message>
    <message>
        <source>gss authentication is not supported for connection type local.</source>
        <translation>gss geht nur über das Netz, mit einer anderen Art als local.</translation>
    </message>
    <message>
        <source>cert authentication requires TLS. Use connection type hostssl.</source>
        <translation>cert braucht TLS: die Art hostssl verwenden.</translation>
    </message>
    <message>
        <source>ldap authentication requires either ldapprefix and ldapsuffix (simple bind), or ldapbasedn or ldapurl (search+bind).</source>
        <translation>ldap nimmt entweder ldapprefix und ldapsuffix oder für eine Suche ldapbasedn oder ldapurl.</translation>
    </message>
    <message>
        <source>Use either ldapsearchattribute or ldapsearchfilter, not both.</source>
        <translation>Eines von ldapsearchattribute und ldapsearchfilter weglassen.</translation>
    </message>
    <message>
        <source>Write TYPE DATABASE USER ADDRESS METHOD, such as &quot;hostssl app reports 10.1.0.0/16 scram-sha-256&quot;.</source>
        <translation>ART DATENBANK ROLLE ADRESSE METHODE schreiben, etwa „hostssl app reports 10.1.0.0/16 scram-sha-256“.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid pg_hba.conf line</source>
        <translation>„%1“ ist keine Zeile für pg_hba.conf</translation>
    </message>
    <message>
        <source>invalid connection type &quot;%1&quot;</source>
        <translation>„%1“ ist keine Art von Verbindung</translation>
    </message>
    <message>
        <source>invalid client address &quot;%1&quot;</source>
        <translation>„%1“ ist keine Adresse von Clients</translation>
    </message>
    <message>
        <source>the rule requires a secret, which must not be stored in the project file</source>
        <translation>die Regel braucht ein Geheimnis, und Geheimnisse gehören nicht in die Projektdatei</translation>
    </message>
    <message>
        <source>Use a method that needs no secret, such as ldap with ldapprefix and ldapsuffix.</source>
        <translation>Eine Methode verwenden, die ohne auskommt; ldap hat dafür ldapprefix und ldapsuffix.</translation>
    </message>
    <message>
        <source>invalid authentication method &quot;%1&quot;</source>
        <translation>„%1“ ist keine Methode der Anmeldung</translation>
    </message>
    <message>
        <source>invalid use of authentication method %1 in &quot;%2&quot;</source>
        <translation>PostgreSQL nimmt %1 in „%2“ nicht an</translation>
    </message>
    <message>
        <source>option &quot;%1&quot; is not valid for authentication method %2 in this rule</source>
        <translation>„%1“ ist hier keine Option von %2</translation>
    </message>
    <message>
        <source>Write options as NAME=VALUE. The PostgreSQL manual lists the options of each method.</source>
        <translation>Optionen als NAME=WERT schreiben, wie PostgreSQLs Handbuch sie für diese Methode nennt.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; allows connections without a password</source>
        <translation>„%1“ lässt jeden ohne Passwort herein</translation>
    </message>
    <message>
        <source>Use scram-sha-256.</source>
        <translation>scram-sha-256 verwenden.</translation>
    </message>
    <message>
        <source>%1 is a host name: PostgreSQL does a reverse DNS lookup of each client address and rejects clients that have no DNS entry</source>
        <translation>%1 ist ein Name: PostgreSQL schlägt zur Adresse jedes Clients den Namen nach und lässt niemanden herein, dessen Eintrag fehlt</translation>
    </message>
    <message>
        <source>Use an IP address or a network.</source>
        <translation>Die Adresse oder das Netz schreiben.</translation>
    </message>
    <message>
        <source>%1 has Patroni tags but is not a PostgreSQL host</source>
        <translation>%1 hat Tags und ist kein Mitglied des Clusters</translation>
    </message>
    <message>
        <source>Remove the tags, or assign the postgres role to the host.</source>
        <translation>Sie entfernen, oder ihm die Rolle postgres geben.</translation>
    </message>
    <message>
        <source>%1 is not a valid failover priority</source>
        <translation>%1 ist keine Priorität</translation>
    </message>
    <message>
        <source>Use 1 or more. To exclude a member from promotion, set nofailover: true.</source>
        <translation>1 oder mehr verwenden. Ein Mitglied, das nie führt, hat nofailover: true.</translation>
    </message>
    <message>
        <source>no member can become the leader: all are tagged nofailover</source>
        <translation>kein Mitglied darf führen: Alle haben nofailover</translation>
    </message>
    <message>
        <source>Remove the nofailover tag from at least one member, preferably two.</source>
        <translation>Es einem von ihnen nehmen, besser zweien.</translation>
    </message>
    <message>
        <source>%1 is tagged nofailover and cannot be the leader</source>
        <translation>%1 hat nofailover und führt nie</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid server name</source>
        <translation>„%1“ benennt keinen Server</translation>
    </message>
    <message>
        <source>Use the version and name that `pg_lsclusters` shows on the host, such as 17/main.</source>
        <translation>Schreiben Sie Version und Name, wie `pg_lsclusters` sie auf dem Host zeigt: 17/main.</translation>
    </message>
    <message>
        <source>%1 = %2 is below Patroni&apos;s minimum, so Patroni uses %3 instead</source>
        <translation>Patroni nimmt %1 %2 nicht und setzt stattdessen %3</translation>
    </message>
    <message>
        <source>Specify another PostgreSQL host, or omit the setting to use the first eligible one.</source>
        <translation>Einen anderen PostgreSQL-Host nennen, oder weglassen: dann gilt der erste, der darf.</translation>
    </message>
    <message>
        <source>Remove the parameter; wal_level is set to logical when postgres.slots is used.</source>
        <translation>Weglassen: Mit postgres.slots ist es logical.</translation>
    </message>
    <message>
        <source>PostgreSQL %1 reached end of life in November 2026</source>
        <translation>Für PostgreSQL %1 gibt es seit November 2026 keine Korrekturen mehr</translation>
    </message>
    <message>
        <source>Upgrade to a newer version. Until then, run REVOKE CREATE ON SCHEMA public FROM PUBLIC in each database: before PostgreSQL 15, every role can create functions in that schema.</source>
        <translation>Wechseln Sie zu einer neueren Version. Führen Sie bis dahin in jeder Datenbank aus: REVOKE CREATE ON SCHEMA public FROM PUBLIC; vor PostgreSQL 15 darf jede Rolle dort Funktionen anlegen.</translation>
    </message>
    <message>
        <source>no database is defined, so applications have no database or login role</source>
        <translation>keine Datenbank: Anwendungen haben keine eigene und keine Rolle zum Anmelden</translation>
    </message>
    <message>
        <source>Add a database and its owner to postgres.databases.</source>
        <translation>Tragen Sie eine mit ihrem Besitzer in postgres.databases ein.</translation>
    </message>
    <message>
        <source>extension %1 is installed but not enabled in any database</source>
        <translation>%1 ist installiert, und keine Datenbank hat es</translation>
    </message>
    <message>
        <source>Add the extension to a database&apos;s extensions list, or run CREATE EXTENSION yourself.</source>
        <translation>Nehmen Sie es in die Extensions einer Datenbank auf, oder legen Sie es dort selbst an.</translation>
    </message>
    <message>
        <source>the data directory will be on the system disk: a full disk stops both the host and the database, and later deployments do not move the data</source>
        <translation>die Daten kommen auf die Platte des Systems: Ist sie voll, stehen Host und Datenbank, und kein späteres Ausrollen verschiebt sie</translation>
    </message>
    <message>
        <source>Configure a data disk (disks.mode) or a directory on one (postgres.data_parent).</source>
        <translation>Geben Sie ihnen eine Platte (disks.mode) oder ein Verzeichnis auf einer (postgres.data_parent).</translation>
    </message>
    <message>
        <source>no client network is set, so only cluster members can connect</source>
        <translation>kein Netz von Clients: Außer den Mitgliedern kommt niemand hinein</translation>
    </message>
    <message>
        <source>List your applications&apos; networks in postgres.client_networks, such as 10.1.0.0/16.</source>
        <translation>Nennen Sie die Netze der Anwendungen in postgres.client_networks, etwa 10.1.0.0/16.</translation>
    </message>
    <message>
        <source>unknown extension &quot;%1&quot;</source>
        <translation>keine Erweiterung heißt „%1“</translation>
    </message>
    <message>
        <source>Did you mean &quot;%1&quot;?</source>
        <translation>Ist „%1“ gemeint?</translation>
    </message>
    <message>
        <source>invalid value for parameter %1: %2</source>
        <translation>PostgreSQL nimmt %1 %2 nicht an</translation>
    </message>
    <message>
        <source>Use a multiple of %1.</source>
        <translation>Nehmen Sie ein Vielfaches von %1.</translation>
    </message>
    <message>
        <source>Use 0, or at least 128kB.</source>
        <translation>Nehmen Sie 0 oder mindestens 128kB.</translation>
    </message>
    <message>
        <source>%1 is not a known parameter of %2</source>
        <translation>%1 ist kein bekannter Parameter von %2</translation>
    </message>
    <message>
        <source>Did you mean %1?</source>
        <translation>Vielleicht war %1 gemeint.</translation>
    </message>
    <message>
        <source>TLS is disabled: client passwords, replication traffic and cluster state would be sent unencrypted</source>
        <translation>Passwörter der Clients, die Replikation und der Zustand des Clusters gingen im Klartext über das Netz</translation>
    </message>
    <message>
        <source>For a new cluster, remove security.tls to use TLS. TLS cannot be enabled on a cluster that was deployed without it.</source>
        <translation>Lassen Sie security.tls bei einem neuen Cluster weg. Ein Cluster, der ohne TLS ausgerollt wurde, bleibt ohne.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid host name or IP address</source>
        <translation>„%1“ ist weder ein Hostname noch eine Adresse</translation>
    </message>
    <message>
        <source>Specify a name that clients connect to, such as db.example.net.</source>
        <translation>Nennen Sie, womit sich Clients verbinden, etwa db.example.net.</translation>
    </message>
    <message>
        <source>a custom CA requires both a certificate and a key, but only one is set</source>
        <translation>eine eigene CA besteht aus Zertifikat und Schlüssel, und nur eines davon ist angegeben</translation>
    </message>
    <message>
        <source>Set both security.ca_file and security.ca_key_file, or omit both to let Howdah create a CA for this cluster.</source>
        <translation>Setzen Sie security.ca_file und security.ca_key_file, oder keines von beiden: Dann legt Howdah eine CA für diesen Cluster an.</translation>
    </message>
    <message>
        <source>Secrets must not be stored in the project file. Set the user in packages.repository.user; Howdah prompts for the password.</source>
        <translation>Geheimnisse gehören nicht in die Projektdatei: Nennen Sie den Benutzer in packages.repository.user, und Howdah fragt nach dem Passwort.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid proxy URL</source>
        <translation>„%1“ ist keine Adresse eines Proxys</translation>
    </message>
    <message>
        <source>Use the form http://proxy.example.net:3128, without a user name or password.</source>
        <translation>Schreiben Sie sie als http://proxy.example.net:3128, ohne Benutzer und Passwort.</translation>
    </message>
    <message>
        <source>Use a name without spaces or quotes.</source>
        <translation>Paketmanager nehmen Namen ohne Leerzeichen und Anführungszeichen.</translation>
    </message>
    <message>
        <source>packages.folder is set, but packages.source is not distribution</source>
        <translation>die Pakete kommen aus einem Ordner, und packages.source nennt einen anderen Ort</translation>
    </message>
    <message>
        <source>the package repository URL does not use TLS, so the password would be sent in clear text</source>
        <translation>die Paketquelle wird ohne TLS gefragt; dabei sähe jeder unterwegs das Passwort</translation>
    </message>
    <message>
        <source>Use an https URL, or remove packages.repository.user.</source>
        <translation>Ihre Adresse mit https angeben oder den Benutzer herausnehmen.</translation>
    </message>
    <message>
        <source>%1 has a server to adopt but is not a PostgreSQL host</source>
        <translation>%1 hat einen Server zum Übernehmen und ist kein Mitglied des Clusters</translation>
    </message>
    <message>
        <source>Assign the postgres role to the host.</source>
        <translation>Geben Sie ihm die Rolle postgres.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid data directory path</source>
        <translation>„%1“ ist kein Pfad eines Datenverzeichnisses</translation>
    </message>
    <message>
        <source>Use an absolute path without spaces, such as /var/lib/postgresql/17/main.</source>
        <translation>Schreiben Sie ihn ganz und ohne Leerzeichen, etwa /var/lib/postgresql/17/main.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a valid systemd service name</source>
        <translation>„%1“ ist kein Name eines Dienstes</translation>
    </message>
    <message>
        <source>Use the full unit name, such as patroni.service.</source>
        <translation>Schreiben Sie ihn ganz, etwa patroni.service.</translation>
    </message>
    <message>
        <source>Set backup.type to s3 (bucket) or posix (shared directory).</source>
        <translation>Wählen Sie einen Bucket (s3) oder ein gemeinsames Verzeichnis (posix) als backup.type.</translation>
    </message>
    <message>
        <source>2 etcd members tolerate no failures, the same as 1 member; the second member is only one more point of failure</source>
        <translation>2 etcd-Mitglieder überstehen keinen Ausfall, genau wie ein einzelnes, und haben einen Host mehr, der ausfallen kann</translation>
    </message>
    <message>
        <source>%1 etcd members tolerate the same number of failures (%3) as %2 members; the extra member is only one more point of failure</source>
        <translation>%1 etcd-Mitglieder überstehen nur so viele Ausfälle wie %2, nämlich %3, und haben einen Host mehr, der ausfallen kann</translation>
    </message>
    <message>
        <source>ttl is %1 seconds: if the leader&apos;s host fails, the cluster has no leader for up to %2 h %3 min</source>
        <translation>ttl beträgt %1 Sekunden: Fällt der Host des Leaders aus, hat der Cluster bis zu %2 h %3 min keinen Leader</translation>
    </message>
    <message>
        <source>Specify ttl in seconds, not milliseconds; the default is 30.</source>
        <translation>Geben Sie ttl in Sekunden an, nicht in Millisekunden; die Vorgabe ist 30.</translation>
    </message>
    <message>
        <source>no client network is set, so the load balancers reject all clients except the cluster&apos;s own hosts</source>
        <translation>kein Client-Netz: Die Load-Balancer weisen alle Clients außer den Hosts des Clusters ab</translation>
    </message>
    <message>
        <source>Use a bucket name without a dot, or set backup.s3.uri_style to path and use pgBackRest 2.58 or later.</source>
        <translation>Verwenden Sie einen Bucket ohne Punkt, oder setzen Sie backup.s3.uri_style auf path und verwenden Sie pgBackRest 2.58 oder neuer.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an optional PostGIS extension</source>
        <translation>„%1“ ist keine optionale PostGIS-Erweiterung</translation>
    </message>
    <message>
        <source>Exclude only these extensions: %1.</source>
        <translation>Schließen Sie nur diese Erweiterungen aus: %1.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::AccessForm</name>
    <message>
        <source>&amp;Jump host</source>
        <translation>Sprun&amp;g-Host</translation>
    </message>
    <message>
        <source>C&amp;luster name</source>
        <translation>C&amp;lustername</translation>
    </message>
    <message>
        <source>SSH &amp;user</source>
        <translation>SSH-Be&amp;nutzer</translation>
    </message>
    <message>
        <source>SSH ke&amp;y file</source>
        <translation>SSH-Schlüss&amp;eldatei</translation>
    </message>
    <message>
        <source>SSH &amp;port</source>
        <translation>SSH-&amp;Port</translation>
    </message>
    <message>
        <source>required, e.g. orders</source>
        <translation>Pflichtfeld, z. B. orders</translation>
    </message>
    <message>
        <source>Used as the Patroni scope, as the pgBackRest stanza and in file names on the hosts.</source>
        <translation>Dient als Patroni-Scope, als pgBackRest-Stanza und in Dateinamen auf den Hosts.</translation>
    </message>
    <message>
        <source>as in ~/.ssh/config</source>
        <translation>wie in ~/.ssh/config</translation>
    </message>
    <message>
        <source>Must be root or be allowed to run all commands with sudo.</source>
        <translation>Muss root sein oder alle Befehle mit sudo ausführen dürfen.</translation>
    </message>
    <message>
        <source>SSH agent or ~/.ssh/config</source>
        <translation>SSH-Agent oder ~/.ssh/config</translation>
    </message>
    <message>
        <source>Change SSH settings</source>
        <translation>SSH-Einstellungen ändern</translation>
    </message>
    <message>
        <source>Change the cluster name</source>
        <translation>Clusternamen ändern</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ActivityTab</name>
    <message>
        <source>Cancel &amp;query…</source>
        <translation>Abfra&amp;ge abbrechen…</translation>
    </message>
    <message>
        <source>Membe&amp;r</source>
        <translation>Mitg&amp;lied</translation>
    </message>
    <message>
        <source>&amp;Sessions</source>
        <translation>S&amp;itzungen</translation>
    </message>
    <message>
        <source>&amp;Top queries</source>
        <translation>&amp;Teuerste Abfragen</translation>
    </message>
    <message>
        <source>%1 is not responding</source>
        <translation>%1 antwortet nicht</translation>
    </message>
    <message numerus="yes">
        <source>%n session(s)</source>
        <translation>
            <numerusform>%n Sitzung</numerusform>
            <numerusform>%n Sitzungen</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n waiting for lock(s)</source>
        <translation>
            <numerusform>%n wartet auf Sperren</numerusform>
            <numerusform>%n warten auf Sperren</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 more not shown</source>
        <translation>%1 mehr, als zu sehen sind</translation>
    </message>
    <message>
        <source>No open transactions.</source>
        <translation>Keine Sitzung ist in einer Transaktion.</translation>
    </message>
    <message>
        <source>Oldest transaction: session %1, open for %2. Vacuum cannot remove rows deleted in the last %L3 transactions.</source>
        <translation>Älteste Transaktion: Sitzung %1, seit %2. Vacuum lässt liegen, was in den letzten %L3 Transaktionen gelöscht wurde.</translation>
    </message>
    <message>
        <source>%1 of %L2 queries since pg_stat_statements was last reset</source>
        <translation>%1 von %L2 Abfragen, seit die Zahlen von pg_stat_statements zuletzt zurückgesetzt wurden</translation>
    </message>
    <message>
        <source>updated at %1</source>
        <translation>gelesen um %1</translation>
    </message>
    <message>
        <source>Read-only mode is on</source>
        <translation>Nur-Lesen ist an</translation>
    </message>
    <message>
        <source>Activity on %1</source>
        <translation>Aktivität von %1</translation>
    </message>
    <message>
        <source>Cancel the current query of session %1?</source>
        <translation>Abbrechen, was die Sitzung %1 tut?</translation>
    </message>
    <message>
        <source>Terminate session %1?</source>
        <translation>Die Sitzung %1 beenden?</translation>
    </message>
    <message>
        <source>The query fails with an error. The session stays connected.</source>
        <translation>Ihre Abfrage endet mit einem Fehler; die Sitzung bleibt.</translation>
    </message>
    <message>
        <source>Any open transaction is rolled back and the client is disconnected.</source>
        <translation>Ihre Transaktion wird zurückgerollt, und ihr Client verliert die Verbindung.</translation>
    </message>
    <message>
        <source>Cancel &amp;query</source>
        <translation>&amp;Abfrage abbrechen</translation>
    </message>
    <message>
        <source>T&amp;erminate session</source>
        <translation>&amp;Sitzung beenden</translation>
    </message>
    <message>
        <source>Cancel the query of session %1</source>
        <translation>Abbrechen, was die Sitzung %1 tut</translation>
    </message>
    <message>
        <source>Terminate session %1</source>
        <translation>Die Sitzung %1 beenden</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>Already ended</source>
        <translation>Sie war von selbst zu Ende</translation>
    </message>
    <message>
        <source>Termi&amp;nate session…</source>
        <translation>&amp;Sitzung beenden…</translation>
    </message>
</context>
<context>
    <name>howdah::ui::AlertModel</name>
    <message>
        <source>%1 or earlier</source>
        <translation>%1 oder früher</translation>
    </message>
    <message>
        <source>Alert</source>
        <translation>Was nicht stimmt</translation>
    </message>
    <message>
        <source>Since</source>
        <translation>Seit</translation>
    </message>
    <message>
        <source>What to do</source>
        <translation>Was zu tun ist</translation>
    </message>
</context>
<context>
    <name>howdah::ui::AuthorityDialog</name>
    <message>
        <source>Rotate the CA of %1</source>
        <translation>Die CA von %1 wechseln</translation>
    </message>
    <message>
        <source>This takes three runs: (1) the hosts trust a new CA as well, (2) the new CA signs all certificates, (3) the old CA is no longer trusted. Clients that verify the server need the new CA certificate before step 2.</source>
        <translation>Dazu sind drei Läufe nötig: (1) Die Hosts vertrauen zusätzlich einer neuen CA, (2) die neue CA signiert alle Zertifikate, (3) der alten CA wird nicht mehr vertraut. Clients, die den Server prüfen, brauchen das Zertifikat der neuen CA vor Schritt 2.</translation>
    </message>
    <message>
        <source>&amp;Run this step</source>
        <translation>Diesen Schritt &amp;ausführen</translation>
    </message>
    <message>
        <source>No host has a certificate</source>
        <translation>Kein Host hat ein Zertifikat</translation>
    </message>
    <message>
        <source>After this run</source>
        <translation>Nach diesem Lauf</translation>
    </message>
</context>
<context>
    <name>howdah::ui::AwsProfileField</name>
    <message>
        <source>Read AWS profile…</source>
        <translation>AWS-Profil lesen…</translation>
    </message>
    <message>
        <source>Copy the keys of a profile in ~/.aws</source>
        <translation>Die Schlüssel eines Profils aus ~/.aws übernehmen</translation>
    </message>
    <message>
        <source>AWS profiles</source>
        <translation>AWS-Profile</translation>
    </message>
    <message>
        <source>Copied the keys of profile &quot;%1&quot;. They will be deployed to the PostgreSQL hosts.</source>
        <translation>Die Schlüssel des Profils „%1“ wurden übernommen. Das Ausrollen speichert sie auf den PostgreSQL-Hosts.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::BackupDialog</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Back &amp;up</source>
        <translation>&amp;Backup starten</translation>
    </message>
    <message>
        <source>Backup: %1</source>
        <translation>Backup: %1</translation>
    </message>
    <message>
        <source>Full: the entire database cluster</source>
        <translation>Voll: alles</translation>
    </message>
    <message>
        <source>Differential: changes since the last full backup</source>
        <translation>Differenziell: was sich seit dem letzten Vollbackup geändert hat</translation>
    </message>
    <message>
        <source>Backup type</source>
        <translation>Art des Backups</translation>
    </message>
    <message>
        <source>Back up %1 now</source>
        <translation>%1 jetzt sichern</translation>
    </message>
    <message>
        <source>T&amp;ype</source>
        <translation>&amp;Art</translation>
    </message>
    <message>
        <source>The data directory of %1 is copied to the repository. Clients are not interrupted.</source>
        <translation>%1 liest sein Datenverzeichnis und sendet es an das Repository; Clients arbeiten weiter.</translation>
    </message>
    <message>
        <source>Backups beyond the retention limit are then expired.</source>
        <translation>Backups, die älter sind als die Aufbewahrung erlaubt, werden danach entfernt.</translation>
    </message>
    <message>
        <source>The backup continues on the host if you close this dialog or the app.</source>
        <translation>Es läuft auf dem Host zu Ende, auch wenn dieser Dialog oder das Fenster geschlossen wird.</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Backing up %1</source>
        <translation>%1 wird gesichert</translation>
    </message>
</context>
<context>
    <name>howdah::ui::BackupModel</name>
    <message>
        <source>pgBackRest found page checksum errors</source>
        <translation>pgBackRest fand falsche Seitenprüfsummen</translation>
    </message>
    <message>
        <source>Finished</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>Type</source>
        <translation>Art</translation>
    </message>
    <message>
        <source>Label</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Dauer</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>In repository</source>
        <translation>Im Repository</translation>
    </message>
    <message>
        <source>Required WAL</source>
        <translation>Benötigtes WAL</translation>
    </message>
</context>
<context>
    <name>howdah::ui::BackupView</name>
    <message>
        <source>Backups</source>
        <translation>Backups</translation>
    </message>
    <message>
        <source>Backups in the repository and the time range available for point-in-time recovery.</source>
        <translation>Zu welchen Zeitpunkten der Cluster zurückkehren kann, wie es sein Repository sagt.</translation>
    </message>
    <message>
        <source>Back up &amp;now…</source>
        <translation>Jetzt &amp;sichern…</translation>
    </message>
    <message>
        <source>&amp;Schedule and repository…</source>
        <translation>&amp;Zeitplan und Repository…</translation>
    </message>
    <message>
        <source>Set &amp;up backups…</source>
        <translation>Backups &amp;einrichten…</translation>
    </message>
    <message>
        <source>Last two weeks</source>
        <translation>Letzte zwei Wochen</translation>
    </message>
    <message>
        <source>Backups in the repository, newest first</source>
        <translation>Backups im Repository, neueste zuerst</translation>
    </message>
    <message>
        <source>Backups in the repository</source>
        <translation>Backups im Repository</translation>
    </message>
    <message>
        <source>Read-only mode is on</source>
        <translation>Nur-Lesen ist an</translation>
    </message>
    <message>
        <source>No backup repository is configured</source>
        <translation>Es gibt kein Backup-Repository</translation>
    </message>
    <message>
        <source>Backups are not set up.</source>
        <translation>Backups sind nicht eingerichtet.</translation>
    </message>
    <message>
        <source>Waiting for the hosts to respond.</source>
        <translation>Die ersten Antworten der Hosts stehen aus.</translation>
    </message>
    <message>
        <source>The repository has no backups yet, so there is nothing to restore.</source>
        <translation>Kein Backup gefunden: noch lässt sich nichts wiederherstellen.</translation>
    </message>
    <message>
        <source>Restorable up to %1, %2 ago</source>
        <translation>Wiederherstellbar bis %1, vor %2</translation>
    </message>
    <message>
        <source>Restorable only up to %1: WAL %2 is not archived</source>
        <translation>Wiederherstellbar nur bis %1: WAL %2 ist nicht archiviert</translation>
    </message>
    <message>
        <source>Since %1</source>
        <translation>Seit %1</translation>
    </message>
    <message>
        <source>%1 full, %2 differential, %3 incremental</source>
        <translation>%1 volle, %2 differenzielle, %3 inkrementelle</translation>
    </message>
    <message>
        <source>This backup contains pages with checksum errors and is not counted as restorable.</source>
        <translation>Dieses Backup enthält Seiten mit falschen Prüfsummen: es zählt nicht zu den wiederherstellbaren.</translation>
    </message>
    <message>
        <source>From this backup, you can restore to any time from %1 onward for which WAL is archived. This list does not detect missing WAL files; run pgbackrest verify to check.</source>
        <translation>Mit diesem Backup kann der Cluster ab %1 zu jedem Zeitpunkt zurückkehren, für den WAL im Repository liegt. Ob dazwischen eine WAL-Datei fehlt, zeigt die Liste nicht: das prüft pgbackrest verify.</translation>
    </message>
    <message>
        <source>Point-in-time &amp;recovery…</source>
        <translation>&amp;Wiederherstellen…</translation>
    </message>
    <message>
        <source>The cluster has no leader</source>
        <translation>Es gibt keinen Leader</translation>
    </message>
    <message>
        <source>leaders, backups and restorable time ranges</source>
        <translation>wer Leader war, Backups, und wohin eine Wiederherstellung führen kann</translation>
    </message>
    <message>
        <source>No backups found</source>
        <translation>Es ist kein Backup bekannt</translation>
    </message>
    <message>
        <source>Could not read the repository, so the list of backups is unavailable.</source>
        <translation>Das Repository ist gerade nicht lesbar: Welche Backups es hat, ist nicht bekannt.</translation>
    </message>
    <message>
        <source>Restorable only up to %1: WAL archiving is delayed</source>
        <translation>Wiederherstellbar nur bis %1: WAL wartet auf die Archivierung</translation>
    </message>
    <message numerus="yes">
        <source>Since %1, with %n gap(s) left by a restore</source>
        <translation>
            <numerusform>Seit %1, mit %n Lücke durch eine Wiederherstellung</numerusform>
            <numerusform>Seit %1, mit %n Lücken durch Wiederherstellungen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>howdah::ui::BackupsPage</name>
    <message>
        <source>No recovery</source>
        <translation>Kein Weg zurück</translation>
    </message>
    <message>
        <source>Replicas are not backups: an accidentally dropped table or corrupted data is replicated to all hosts within a second.</source>
        <translation>Replikas sind kein Backup: eine versehentlich gelöschte Tabelle ist binnen einer Sekunde auf allen Hosts weg, und defekte Seiten sind ebenso schnell überall.</translation>
    </message>
    <message>
        <source>Restorable</source>
        <translation>Wiederherstellbar</translation>
    </message>
    <message>
        <source>Any time since the first full backup, taken during deployment. Archived WAL never expires and keeps growing.</source>
        <translation>Auf jeden Zeitpunkt nach dem ersten Vollbackup, das „Ausrollen“ erstellt. WAL wird seitdem aufbewahrt und wächst immer weiter.</translation>
    </message>
    <message>
        <source>If all hosts are lost</source>
        <translation>Wenn alle Hosts verloren sind</translation>
    </message>
    <message>
        <source>Only the shared directory remains. If it is at the same site, it may be lost too.</source>
        <translation>Es bleibt, was im gemeinsamen Verzeichnis liegt. Steht es im selben Raum, kann es mit verloren gehen.</translation>
    </message>
    <message>
        <source>The bucket has all data except about the last minute of WAL.</source>
        <translation>Im Bucket ist alles, bis auf etwa die letzte Minute WAL.</translation>
    </message>
    <message>
        <source>Access to backups</source>
        <translation>Wer sie lesen kann</translation>
    </message>
    <message>
        <source>Backups cannot be restored without the passphrase. Keep a copy of the secrets outside this computer.</source>
        <translation>Nur wer die Passphrase hat. Eine Kopie der Geheimnisse gehört an einen Ort außerhalb dieses Rechners: ohne sie kann niemand ein Backup lesen.</translation>
    </message>
    <message>
        <source>Backups are not encrypted: anyone who can read the bucket can read all data.</source>
        <translation>Wer den Bucket lesen darf, liest alle Daten: die Dateien sind nicht verschlüsselt.</translation>
    </message>
    <message>
        <source>Backups are not encrypted: anyone who can read the directory can read all data.</source>
        <translation>Wer das Verzeichnis lesen darf, liest alle Daten: die Dateien sind nicht verschlüsselt.</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Backups</translation>
    </message>
    <message>
        <source>What this means</source>
        <translation>Was das bedeutet</translation>
    </message>
    <message>
        <source>None: no backups</source>
        <translation>Keines: keine Backups</translation>
    </message>
    <message>
        <source>A directory that all hosts share</source>
        <translation>Ein gemeinsames Verzeichnis aller Hosts</translation>
    </message>
    <message>
        <source>&amp;Repository</source>
        <translation>&amp;Repository</translation>
    </message>
    <message>
        <source>Choose the repository</source>
        <translation>Repository wählen</translation>
    </message>
    <message>
        <source>P&amp;ath</source>
        <translation>&amp;Pfad</translation>
    </message>
    <message>
        <source>Change the path</source>
        <translation>Pfad ändern</translation>
    </message>
    <message>
        <source>Encrypt with a generated passphrase</source>
        <translation>Mit einer Passphrase verschlüsseln, die Howdah erzeugt</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>Verschlüsselung</translation>
    </message>
    <message>
        <source>Change encryption</source>
        <translation>Verschlüsselung ändern</translation>
    </message>
    <message>
        <source>B&amp;ucket</source>
        <translation>Buc&amp;ket</translation>
    </message>
    <message>
        <source>Change the bucket</source>
        <translation>Bucket benennen</translation>
    </message>
    <message>
        <source>End&amp;point</source>
        <translation>E&amp;ndpunkt</translation>
    </message>
    <message>
        <source>Change the endpoint</source>
        <translation>Endpunkt ändern</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>Change the port</source>
        <translation>Port ändern</translation>
    </message>
    <message>
        <source>Re&amp;gion</source>
        <translation>Re&amp;gion</translation>
    </message>
    <message>
        <source>Change the region</source>
        <translation>Region ändern</translation>
    </message>
    <message>
        <source>bucket.endpoint (default)</source>
        <translation>bucket.endpunkt (üblich)</translation>
    </message>
    <message>
        <source>endpoint/bucket (self-hosted)</source>
        <translation>endpunkt/bucket (eigene Speicher)</translation>
    </message>
    <message>
        <source>Address style</source>
        <translation>Adressform</translation>
    </message>
    <message>
        <source>Change the address style</source>
        <translation>Adressform ändern</translation>
    </message>
    <message>
        <source>Custom CA certificate</source>
        <translation>Eigene Zertifizierungsstelle</translation>
    </message>
    <message>
        <source>Certificates (*.pem *.crt *.cer);;All files (*)</source>
        <translation>Zertifikate (*.pem *.crt *.cer);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Cust&amp;om CA</source>
        <translation>&amp;Eigene CA</translation>
    </message>
    <message>
        <source>Choose the CA certificate</source>
        <translation>Zertifizierungsstelle wählen</translation>
    </message>
    <message>
        <source>Access key and secret key</source>
        <translation>Access Key und Secret Key</translation>
    </message>
    <message>
        <source>EC2 instance role</source>
        <translation>Die Rolle der Instanzen (EC2)</translation>
    </message>
    <message>
        <source>Credentials</source>
        <translation>Zugangsdaten</translation>
    </message>
    <message>
        <source>Change the credentials</source>
        <translation>Zugangsdaten ändern</translation>
    </message>
    <message>
        <source>Access key</source>
        <translation>Access Key</translation>
    </message>
    <message>
        <source>Secret key</source>
        <translation>Secret Key</translation>
    </message>
    <message>
        <source>Full backup</source>
        <translation>Vollbackup</translation>
    </message>
    <message>
        <source>Change the full backup schedule</source>
        <translation>Zeitplan der Vollbackups ändern</translation>
    </message>
    <message>
        <source>Differential</source>
        <translation>Differenziell</translation>
    </message>
    <message>
        <source>Changes since the last full backup.</source>
        <translation>Was sich seit dem letzten Vollbackup geändert hat.</translation>
    </message>
    <message>
        <source>Change the differential backup schedule</source>
        <translation>Zeitplan der differenziellen Backups ändern</translation>
    </message>
    <message>
        <source>Retention</source>
        <translation>Behalten</translation>
    </message>
    <message>
        <source>Change the retention</source>
        <translation>Aufbewahrung ändern</translation>
    </message>
    <message>
        <source> backups</source>
        <translation> Sicherungen</translation>
    </message>
    <message>
        <source>Change the differential backup retention</source>
        <translation>Aufbewahrung der differenziellen Backups ändern</translation>
    </message>
    <message>
        <source>Create replicas from the latest backup</source>
        <translation>Neue Replikas aus dem letzten Backup aufbauen</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>Replikas</translation>
    </message>
    <message>
        <source>Reduces load on the leader. Falls back to the leader if no backup is usable.</source>
        <translation>Das schont den Leader; ohne brauchbares Backup wird wie sonst von ihm kopiert.</translation>
    </message>
    <message>
        <source>Change how replicas are created</source>
        <translation>Aufbau der Replikas ändern</translation>
    </message>
    <message>
        <source>every %1</source>
        <translation>jeden %1</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>every day</source>
        <translation>täglich</translation>
    </message>
    <message>
        <source>on day %1 of every month</source>
        <translation>am %1. jedes Monats</translation>
    </message>
    <message>
        <source>%1, every hour at minute %2</source>
        <translation>%1, stündlich zur Minute %2</translation>
    </message>
    <message>
        <source>%1 at %2</source>
        <translation>%1 um %2</translation>
    </message>
    <message numerus="yes">
        <source>Any time in the last %n day(s), but not before the first backup.</source>
        <translation>
            <numerusform>Auf jede Sekunde des letzten %n Tages, sobald er vergangen ist.</numerusform>
            <numerusform>Auf jede Sekunde der letzten %n Tage, sobald so viele vergangen sind.</numerusform>
        </translation>
    </message>
    <message>
        <source> days</source>
        <translation> Tage</translation>
    </message>
    <message>
        <source>How far back you can restore. A full backup expires once the next one is older than this period.</source>
        <translation>So weit zurück reicht eine Wiederherstellung. Ein Vollbackup wird entfernt, wenn das nächste älter ist als das.</translation>
    </message>
    <message>
        <source>Start from the latest backup</source>
        <translation>Mit dem neuesten Backup beginnen</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>Neuer Cluster</translation>
    </message>
    <message>
        <source>Change how a new cluster is initialized</source>
        <translation>Ändern, womit ein neuer Cluster beginnt</translation>
    </message>
    <message>
        <source>For disaster recovery: restores the backups of an earlier cluster with the same name. That cluster must no longer be running on any host.</source>
        <translation>Für den Fall, dass alle Daten verloren sind: Ein Cluster, der neu angelegt wird, bekommt, was das Repository vom früheren seines Namens hat. Der darf nirgends mehr laufen.</translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation>Passphrase</translation>
    </message>
    <message>
        <source>Decrypts the backups of the earlier cluster.</source>
        <translation>Mit der der frühere Cluster seine Backups verschlüsselt hat.</translation>
    </message>
    <message>
        <source>Keep differential</source>
        <translation>Differenzielle behalten</translation>
    </message>
    <message>
        <source>The mount point of the shared directory on every PostgreSQL host.</source>
        <translation>Der Einhängepunkt des gemeinsamen Verzeichnisses auf jedem PostgreSQL-Host.</translation>
    </message>
    <message>
        <source>AES-256. Cannot be changed after the first backup.</source>
        <translation>AES-256. Nach dem ersten Backup nicht mehr änderbar.</translation>
    </message>
    <message>
        <source>Schedule and retention</source>
        <translation>Zeitplan und Aufbewahrung</translation>
    </message>
    <message>
        <source>Repository options</source>
        <translation>Repository-Optionen</translation>
    </message>
    <message>
        <source>The directory inside the bucket.</source>
        <translation>Das Verzeichnis im Bucket.</translation>
    </message>
    <message>
        <source>Other S3-compatible storage</source>
        <translation>Anderer S3-kompatibler Speicher</translation>
    </message>
    <message>
        <source>Name of an existing bucket</source>
        <translation>Name eines vorhandenen Buckets</translation>
    </message>
    <message>
        <source>e.g. %1</source>
        <translation>z. B. %1</translation>
    </message>
    <message>
        <source>Optional PEM file</source>
        <translation>Optionale PEM-Datei</translation>
    </message>
    <message>
        <source>%2 that falls on day %1 of the month</source>
        <translation>%2, der auf den %1. des Monats fällt</translation>
    </message>
</context>
<context>
    <name>howdah::ui::BalancerCard</name>
    <message>
        <source>load balancer</source>
        <translation>Load-Balancer</translation>
    </message>
    <message>
        <source>HAProxy</source>
        <translation>HAProxy</translation>
    </message>
    <message>
        <source>read/write</source>
        <translation>lesen/schreiben</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>nur lesen</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>port %1: %2</source>
        <translation>Port %1: %2</translation>
    </message>
</context>
<context>
    <name>howdah::ui::BucketCard</name>
    <message>
        <source>Test cre&amp;dentials</source>
        <translation>Zugangsdaten te&amp;sten</translation>
    </message>
    <message>
        <source>tested %1</source>
        <translation>getestet %1</translation>
    </message>
    <message>
        <source>Testing write, read, list and delete from %1…</source>
        <translation>%1 schreibt, liest, listet und löscht ein kleines Objekt…</translation>
    </message>
    <message>
        <source>Add a PostgreSQL host to run the test from.</source>
        <translation>Es gibt noch keinen PostgreSQL-Host, von dem aus getestet wird.</translation>
    </message>
    <message>
        <source>Not tested yet. %1 will write, read, list and delete a test object.</source>
        <translation>Noch nicht getestet. %1 würde ein kleines Objekt schreiben, lesen, listen und löschen.</translation>
    </message>
    <message>
        <source>The test could not start.</source>
        <translation>Der Bucket wurde nicht gefragt.</translation>
    </message>
    <message>
        <source>The repository works from %1.</source>
        <translation>Das Repository funktioniert von %1 aus.</translation>
    </message>
    <message>
        <source>The backup repository test failed on %1.</source>
        <translation>Das Repository funktioniert von %1 aus nicht.</translation>
    </message>
    <message>
        <source>The backup repository could not be tested from %1.</source>
        <translation>Das Repository ließ sich von %1 aus nicht testen.</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>Anhal&amp;ten</translation>
    </message>
    <message>
        <source>Waiting for you to answer a prompt about %1.</source>
        <translation>Wartet auf Sie: zu %1 gibt es eine Frage.</translation>
    </message>
    <message>
        <source>Bucket test</source>
        <translation>Bucket-Test</translation>
    </message>
    <message>
        <source>The settings have changed. The test runs again when you finish editing.</source>
        <translation>Die Einstellungen wurden geändert. Der Test wird nach der Eingabe wiederholt.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::CandidateModel</name>
    <message>
        <source>Unreachable</source>
        <translation>Nicht erreicht</translation>
    </message>
    <message>
        <source>Yes, may lose data</source>
        <translation>Ja, mit Verlust</translation>
    </message>
    <message>
        <source>No: %1</source>
        <translation>Nein: %1</translation>
    </message>
    <message>
        <source>Yes, no data loss</source>
        <translation>Ja, nichts geht verloren</translation>
    </message>
    <message>
        <source>lag %1</source>
        <translation>Rückstand %1</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Mitglied</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Replay lag</source>
        <translation>Replay-Rückstand</translation>
    </message>
    <message>
        <source>Sample</source>
        <translation>Messung</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Timeline</translation>
    </message>
    <message>
        <source>Eligible</source>
        <translation>Kann es übernehmen?</translation>
    </message>
    <message>
        <source>WAL received up to</source>
        <translation>WAL empfangen bis</translation>
    </message>
</context>
<context>
    <name>howdah::ui::CandidateTable</name>
    <message>
        <source>Candidates for the new leader</source>
        <translation>Welches Mitglied Leader werden soll</translation>
    </message>
</context>
<context>
    <name>howdah::ui::CertificatesDialog</name>
    <message>
        <source>Renew the certificates of %1</source>
        <translation>Die Zertifikate von %1 erneuern</translation>
    </message>
    <message>
        <source>Every host gets a new key and certificate from the same CA. Clients need no change.</source>
        <translation>Jeder Host erhält einen neuen Schlüssel und ein neues Zertifikat derselben CA. An den Clients ist nichts zu ändern.</translation>
    </message>
    <message>
        <source>&amp;Renew now</source>
        <translation>Jetzt &amp;erneuern</translation>
    </message>
    <message>
        <source>No host has a certificate</source>
        <translation>Kein Host hat ein Zertifikat</translation>
    </message>
    <message>
        <source>The old certificates will be revoked</source>
        <translation>Die alten Zertifikate werden widerrufen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ChangedKeyCard</name>
    <message>
        <source>Check again</source>
        <translation>Erneut prüfen</translation>
    </message>
    <message>
        <source>Copy as te&amp;xt</source>
        <translation>Als Te&amp;xt kopieren</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ChangedOnDiskCard</name>
    <message>
        <source>%1 was changed by another program.</source>
        <translation>%1 wurde von einem anderen Programm geändert.</translation>
    </message>
    <message>
        <source>Reloading discards your unsaved changes.</source>
        <translation>Neu laden verwirft die eigenen Änderungen seit dem letzten Speichern.</translation>
    </message>
    <message>
        <source>You have no unsaved changes.</source>
        <translation>Seit dem Öffnen wurde hier nichts geändert.</translation>
    </message>
    <message>
        <source>Differences: − in this window, + on disk</source>
        <translation>Was sich unterscheidet: − in diesem Fenster, + in der Datei</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleichen</translation>
    </message>
    <message>
        <source>Reload</source>
        <translation>Neu laden</translation>
    </message>
    <message>
        <source>Save my version as…</source>
        <translation>Meine als Kopie behalten…</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ChartsTab</name>
    <message>
        <source>30 minutes</source>
        <translation>30 Minuten</translation>
    </message>
    <message>
        <source>4 hours</source>
        <translation>4 Stunden</translation>
    </message>
    <message>
        <source>&amp;Day</source>
        <translation>&amp;Tag</translation>
    </message>
    <message>
        <source>&amp;Week</source>
        <translation>&amp;Woche</translation>
    </message>
    <message>
        <source>Mo&amp;nth</source>
        <translation>Mo&amp;nat</translation>
    </message>
    <message>
        <source>&amp;Year</source>
        <translation>&amp;Jahr</translation>
    </message>
    <message>
        <source>Transactions</source>
        <translation>Transaktionen</translation>
    </message>
    <message>
        <source>per second, average</source>
        <translation>je Sekunde, Mittel</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>peak</source>
        <translation>Spitze</translation>
    </message>
    <message>
        <source>WAL written</source>
        <translation>Geschriebenes WAL</translation>
    </message>
    <message>
        <source>average</source>
        <translation>Mittel</translation>
    </message>
    <message>
        <source>Replay lag</source>
        <translation>Rückstand</translation>
    </message>
    <message>
        <source>Disk used</source>
        <translation>Belegung der Platte</translation>
    </message>
    <message>
        <source>fullest data disk</source>
        <translation>die vollste mit Daten</translation>
    </message>
    <message>
        <source>Checkpoints</source>
        <translation>Checkpoints</translation>
    </message>
    <message>
        <source>completed</source>
        <translation>abgeschlossen</translation>
    </message>
    <message>
        <source>Members to show</source>
        <translation>Gezeigte Mitglieder</translation>
    </message>
    <message>
        <source>One point per %1 · shaded: no data · ▾ event</source>
        <translation>Ein Punkt je %1 · grau: nicht gesehen · ▾ Ereignis</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ClientsCard</name>
    <message>
        <source>Clients</source>
        <translation>Clients</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ClusterLog</name>
    <message>
        <source>no leader (was %1)</source>
        <translation>kein Leader, zuletzt %1</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>%1 is the leader</source>
        <translation>%1 ist Leader</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>paused</source>
        <translation>angehalten</translation>
    </message>
    <message>
        <source>resumed</source>
        <translation>fortgesetzt</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ClusterPicture</name>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>last known leader</source>
        <translation>Leader, zuletzt gesehen</translation>
    </message>
    <message>
        <source>Sync replica</source>
        <translation>Sync-Replika</translation>
    </message>
    <message>
        <source>Standby leader</source>
        <translation>Standby-Leader</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Mitglied</translation>
    </message>
    <message>
        <source>Replica</source>
        <translation>Replika</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>nicht erreicht</translation>
    </message>
    <message>
        <source>not checked yet</source>
        <translation>noch nicht gefragt</translation>
    </message>
    <message>
        <source>not in the cluster</source>
        <translation>nicht im Cluster</translation>
    </message>
    <message>
        <source>not listed by Patroni</source>
        <translation>Patroni führt es nicht auf</translation>
    </message>
    <message>
        <source>replication lag exceeds the limit</source>
        <translation>mehr Rückstand als erlaubt</translation>
    </message>
    <message>
        <source>restart required</source>
        <translation>wartet auf Neustart</translation>
    </message>
    <message>
        <source>%1 is %2 % full</source>
        <translation>%1 ist zu %2 % voll</translation>
    </message>
    <message>
        <source>HAProxy is %1</source>
        <translation>haproxy ist %1</translation>
    </message>
    <message>
        <source>not listening on port %1</source>
        <translation>auf Port %1 lauscht nichts</translation>
    </message>
    <message>
        <source>follower</source>
        <translation>stimmt ab</translation>
    </message>
    <message>
        <source>no response</source>
        <translation>keine Antwort</translation>
    </message>
    <message>
        <source>%1 of %2 healthy, quorum is %3:</source>
        <translation>%1 von %2 stimmen ab, %3 nötig:</translation>
    </message>
    <message>
        <source>status unknown</source>
        <translation>nichts bekannt</translation>
    </message>
    <message>
        <source>Patroni cannot elect a leader</source>
        <translation>Patroni kann keinen Leader wählen</translation>
    </message>
    <message>
        <source>one more failure loses quorum</source>
        <translation>übersteht keinen weiteren Ausfall</translation>
    </message>
    <message numerus="yes">
        <source>tolerates %n failure(s)</source>
        <translation>
            <numerusform>übersteht %n Ausfall</numerusform>
            <numerusform>übersteht %n Ausfälle</numerusform>
        </translation>
    </message>
    <message>
        <source>Directory</source>
        <translation>Verzeichnis</translation>
    </message>
    <message>
        <source>no backup yet</source>
        <translation>noch kein Backup</translation>
    </message>
    <message>
        <source>%1 ago</source>
        <translation>vor %1</translation>
    </message>
    <message>
        <source>%1 could not archive %2</source>
        <translation>%1 konnte %2 nicht archivieren</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>replay lag %1</source>
        <translation>Replay-Rückstand %1</translation>
    </message>
    <message>
        <source>restart pending</source>
        <translation>Neustart steht aus</translation>
    </message>
    <message>
        <source>sample %1</source>
        <translation>Messung %1</translation>
    </message>
    <message>
        <source>never seen</source>
        <translation>nie gesehen</translation>
    </message>
    <message>
        <source>last seen %1</source>
        <translation>zuletzt gesehen %1</translation>
    </message>
    <message>
        <source>%1 s old</source>
        <translation>%1 s alt</translation>
    </message>
    <message>
        <source>PostgreSQL is not accepting connections</source>
        <translation>PostgreSQL bedient nicht</translation>
    </message>
    <message>
        <source>%1 members, quorum is %2:</source>
        <translation>%1 Mitglieder, %2 Stimmen nötig:</translation>
    </message>
    <message>
        <source>status unavailable</source>
        <translation>gerade nicht gelesen</translation>
    </message>
    <message>
        <source>last: %1, %2</source>
        <translation>letztes: %1, %2</translation>
    </message>
    <message>
        <source>out of rotation: %1</source>
        <translation>bekommt keine Leser: %1</translation>
    </message>
    <message numerus="yes">
        <source>%n session(s)</source>
        <translation>
            <numerusform>%n Sitzung</numerusform>
            <numerusform>%n Sitzungen</numerusform>
        </translation>
    </message>
    <message>
        <source>no leader</source>
        <translation>kein Leader</translation>
    </message>
    <message>
        <source>routes to %1</source>
        <translation>führt zu %1</translation>
    </message>
    <message>
        <source>no route to leader %1</source>
        <translation>führt nirgendhin, %1 ist Leader</translation>
    </message>
    <message>
        <source>routes to %1, %2</source>
        <translation>führt zu %1, %2</translation>
    </message>
    <message>
        <source>%1 of %2 replicas</source>
        <translation>%1 von %2 Replikas</translation>
    </message>
    <message>
        <source>%1 available</source>
        <translation>%1 bedienen</translation>
    </message>
    <message>
        <source>marked down by the load balancer</source>
        <translation>von seinem Load-Balancer</translation>
    </message>
    <message>
        <source>out of space</source>
        <translation>kein Platz</translation>
    </message>
    <message>
        <source>corrupt</source>
        <translation>beschädigt</translation>
    </message>
    <message>
        <source>leader</source>
        <translation>stimmt ab, führt</translation>
    </message>
    <message>
        <source>running, no quorum</source>
        <translation>läuft, kein Quorum</translation>
    </message>
    <message>
        <source>In failsafe mode, the leader keeps its role while it can reach every member. Failover is not possible. Start etcd on the hosts where it is down.</source>
        <translation>Der Leader arbeitet im Failsafe-Modus weiter, solange ihn jedes Mitglied bestätigt. Niemand kann übernehmen. etcd auf den Hosts starten, die nicht abstimmen.</translation>
    </message>
    <message>
        <source>The leader becomes read-only when ttl (%1 s) expires. Start etcd on the hosts where it is down; no other action is needed.</source>
        <translation>Ein laufender Leader wird nach ttl (%1 s) schreibgeschützt. etcd auf den Hosts starten, die nicht abstimmen; mehr ist nicht nötig.</translation>
    </message>
    <message>
        <source>has quorum; other members are unreachable from this computer</source>
        <translation>hat sein Quorum; der Rest ist von hier aus nicht zu sehen</translation>
    </message>
    <message>
        <source>diverged: %1 ahead of the leader</source>
        <translation>dem Leader um %1 voraus: Seine Daten gingen einen anderen Weg</translation>
    </message>
    <message>
        <source>rejects writes</source>
        <translation>nimmt nichts Neues an</translation>
    </message>
    <message>
        <source>etcd is out of space, so failover is not possible. Use Cluster &gt; Recover… to free space.</source>
        <translation>Es hat keinen Platz mehr, also könnte niemand den Cluster übernehmen. Wiederanlauf… im Menü Cluster schafft welchen.</translation>
    </message>
    <message>
        <source>split-brain: accepts writes but is not the leader</source>
        <translation>nimmt Schreibzugriffe an, obwohl ein anderer Leader ist</translation>
    </message>
    <message>
        <source>not deployed yet</source>
        <translation>noch nicht ausgerollt</translation>
    </message>
    <message>
        <source>%1 s old; disk and session data %2 s old</source>
        <translation>%1 s alt, Platten und Sitzungen %2 s</translation>
    </message>
    <message>
        <source>not responding</source>
        <translation>antwortet nicht</translation>
    </message>
    <message>
        <source>checking hosts</source>
        <translation>die Hosts werden gefragt</translation>
    </message>
    <message>
        <source>the leader is not responding</source>
        <translation>der Leader antwortet nicht</translation>
    </message>
    <message>
        <source>needs attention</source>
        <translation>braucht Aufmerksamkeit</translation>
    </message>
    <message>
        <source>healthy</source>
        <translation>gesund</translation>
    </message>
    <message numerus="yes">
        <source>running, %n alert(s)</source>
        <translation>
            <numerusform>läuft, %n Befund</numerusform>
            <numerusform>läuft, %n Befunde</numerusform>
        </translation>
    </message>
    <message>
        <source>This computer has no record of a deployment of this cluster.</source>
        <translation>Noch nicht ausgerollt, soweit dieser Rechner weiß.</translation>
    </message>
    <message>
        <source>not receiving WAL</source>
        <translation>bekommt kein WAL</translation>
    </message>
    <message>
        <source>not in the project</source>
        <translation>nicht im Projekt</translation>
    </message>
    <message>
        <source>as reported by Patroni</source>
        <translation>laut Patroni</translation>
    </message>
    <message>
        <source>Patroni is not responding</source>
        <translation>Patroni antwortet nicht</translation>
    </message>
    <message>
        <source>the leader is not in the project</source>
        <translation>der Leader steht nicht im Projekt</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ConfigDialog</name>
    <message>
        <source>&amp;Apply</source>
        <translation>&amp;Anwenden</translation>
    </message>
    <message>
        <source>Configuration: %1</source>
        <translation>Konfiguration: %1</translation>
    </message>
    <message>
        <source>Dynamic configuration of %1</source>
        <translation>Dynamische Konfiguration von %1</translation>
    </message>
    <message>
        <source>Stored in etcd and shared by all members. Changes are sent only when you click “Apply”.</source>
        <translation>Patroni hält sie in etcd für alle Mitglieder. Vor „Anwenden“ wird nichts gesendet.</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>Pending changes</source>
        <translation>Was sich ändern würde</translation>
    </message>
    <message>
        <source>No changes yet.</source>
        <translation>Noch ist nichts geändert.</translation>
    </message>
    <message>
        <source>Your change was not applied because the configuration was modified elsewhere. Reopen this dialog to load the current version.</source>
        <translation>Jemand anderes hat die Konfiguration gerade geändert. Die eigene Änderung wurde nicht gesendet. Schließen und neu öffnen zeigt die andere.</translation>
    </message>
    <message>
        <source>Also update the &amp;project, so that the next deployment does not revert this change</source>
        <translation>Auch ins &amp;Projekt übernehmen, sonst setzt das nächste Ausrollen es zurück</translation>
    </message>
    <message>
        <source>Copy the configuration into the project</source>
        <translation>Konfiguration übernehmen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ConnectDialog</name>
    <message>
        <source>private key</source>
        <translation>privater Schlüssel</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>Was gefunden wurde</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Gut zu wissen</translation>
    </message>
    <message>
        <source>Connect to a running cluster</source>
        <translation>Mit einem laufenden Cluster verbinden</translation>
    </message>
    <message>
        <source>Co&amp;nnect</source>
        <translation>&amp;Verbinden</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>from ~/.ssh/config</source>
        <translation>wie in ~/.ssh/config</translation>
    </message>
    <message>
        <source>none, or from ~/.ssh/config</source>
        <translation>keiner, oder wie in ~/.ssh/config</translation>
    </message>
    <message>
        <source>default</source>
        <translation>wie üblich</translation>
    </message>
    <message>
        <source>&amp;Address of a member</source>
        <translation>&amp;Adresse eines Mitglieds</translation>
    </message>
    <message>
        <source>Any database host in the cluster. The other members are discovered from it.</source>
        <translation>Irgendein Datenbank-Host des Clusters: er nennt die anderen.</translation>
    </message>
    <message>
        <source>SSH &amp;user</source>
        <translation>SSH-Ben&amp;utzer</translation>
    </message>
    <message>
        <source>Private &amp;key</source>
        <translation>Privater &amp;Schlüssel</translation>
    </message>
    <message>
        <source>SSH &amp;port</source>
        <translation>SSH-&amp;Port</translation>
    </message>
    <message>
        <source>&amp;Jump host</source>
        <translation>Sprun&amp;g-Host</translation>
    </message>
    <message>
        <source>Patroni &amp;REST API port</source>
        <translation>&amp;REST-Port von Patroni</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>&amp;Open read-only</source>
        <translation>Nur &amp;lesend öffnen</translation>
    </message>
    <message>
        <source>Inspecting %1…</source>
        <translation>%1 wird gefragt…</translation>
    </message>
    <message>
        <source>Howdah queries Patroni on this host as root over SSH. Nothing is changed.</source>
        <translation>Ein Host wird als root über SSH gefragt, was Patroni weiß. Geändert wird auf ihm nichts.</translation>
    </message>
    <message>
        <source>SSH agent, or from ~/.ssh/config</source>
        <translation>Agent, oder wie in ~/.ssh/config</translation>
    </message>
    <message>
        <source>The server cannot be adopted in its current state</source>
        <translation>So, wie es ist, lässt es sich nicht übernehmen</translation>
    </message>
    <message>
        <source>&amp;Addresses</source>
        <translation>&amp;Adressen</translation>
    </message>
    <message>
        <source>The primary, its standbys and any hosts for new replicas, separated by spaces.</source>
        <translation>Der Primary, seine Standbys und Hosts, die eine Kopie bekommen sollen; mit Leerzeichen dazwischen.</translation>
    </message>
    <message>
        <source>Postg&amp;reSQL port</source>
        <translation>Port von Postg&amp;reSQL</translation>
    </message>
    <message>
        <source>&amp;Open as a project</source>
        <translation>Als Projekt ö&amp;ffnen</translation>
    </message>
    <message>
        <source>Howdah inspects the servers as root over SSH. Nothing is changed until you deploy.</source>
        <translation>Die Server werden gelesen, als root über SSH. Nichts wird geändert, bevor Sie ausrollen.</translation>
    </message>
    <message>
        <source>Could not determine whether %1 is a load balancer. If it is, add it on the Hosts page. %2</source>
        <translation>%1 hat nicht gesagt, ob er ein Load-Balancer ist; wenn ja, tragen Sie ihn auf der Seite Hosts ein. %2</translation>
    </message>
    <message>
        <source>An address in the cluster’s access rules could be a load balancer or a client. Howdah can check as root over SSH without changing anything.</source>
        <translation>Der Cluster lässt Load-Balancer und einzelne Clients gleichermaßen herein. Howdah kann nachsehen, als root über SSH; geändert wird nichts.</translation>
    </message>
    <message>
        <source>Check for &amp;load balancers</source>
        <translation>Auch &amp;dort nachsehen</translation>
    </message>
    <message>
        <source>Is a load balancer running on %1?</source>
        <translation>Läuft auf %1 ein Load-Balancer?</translation>
    </message>
    <message>
        <source>The check was stopped before it finished. Nothing was changed.</source>
        <translation>Das Nachsehen wurde angehalten, bevor das feststand. Nichts wurde geändert.</translation>
    </message>
    <message>
        <source>Adopt a server</source>
        <translation>Server übernehmen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ConnectionDialog</name>
    <message>
        <source>libpq URI</source>
        <translation>libpq, als URI</translation>
    </message>
    <message>
        <source>Java (JDBC)</source>
        <translation>Java (JDBC)</translation>
    </message>
    <message>
        <source>.NET (Npgsql)</source>
        <translation>.NET (Npgsql)</translation>
    </message>
    <message>
        <source>Python (psycopg)</source>
        <translation>Python (psycopg)</translation>
    </message>
    <message>
        <source>Copy &amp;password</source>
        <translation>&amp;Passwort kopieren</translation>
    </message>
    <message>
        <source>&amp;Save certificate…</source>
        <translation>Zertifikat &amp;speichern …</translation>
    </message>
    <message>
        <source>Connect to %1</source>
        <translation>Mit %1 verbinden</translation>
    </message>
    <message>
        <source>Read/write (leader)</source>
        <translation>Lesen und schreiben, auf dem Leader</translation>
    </message>
    <message>
        <source>Read-only (replicas)</source>
        <translation>Nur lesen, auf den Replikas</translation>
    </message>
    <message>
        <source>Connection string</source>
        <translation>Was das Programm bekommt</translation>
    </message>
    <message>
        <source>&amp;Database</source>
        <translation>&amp;Datenbank</translation>
    </message>
    <message>
        <source>&amp;Access</source>
        <translation>&amp;Zugriff</translation>
    </message>
    <message>
        <source>&amp;Format</source>
        <translation>&amp;Für</translation>
    </message>
    <message>
        <source>&amp;Copy</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Save certificate</source>
        <translation>Zertifikat speichern</translation>
    </message>
    <message>
        <source>Certificates (*.pem *.crt)</source>
        <translation>Zertifikate (*.pem *.crt)</translation>
    </message>
    <message>
        <source>Copy &amp;with password</source>
        <translation>&amp;Mit Passwort kopieren</translation>
    </message>
    <message>
        <source>psql prompts for the password, because other users could see it on a command line</source>
        <translation>psql fragt danach: In einem Befehl sähe es jeder auf jenem Rechner</translation>
    </message>
    <message>
        <source>The password is not shown. Clients need the CA certificate %1 to verify the servers. Copy it to each client host.</source>
        <translation>Das Passwort wird nicht gezeigt. %1 ist das Zertifikat der CA: Das Programm braucht es, um die Server zu erkennen. Legen Sie es dorthin, wo es läuft.</translation>
    </message>
    <message>
        <source>The password is not shown.</source>
        <translation>Das Passwort wird nicht gezeigt.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DatabaseModel</name>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Change a database</source>
        <translation>Datenbank ändern</translation>
    </message>
    <message>
        <source>Database</source>
        <translation>Datenbank</translation>
    </message>
    <message>
        <source>Owner</source>
        <translation>Besitzer</translation>
    </message>
    <message>
        <source>Extensions</source>
        <translation>Erweiterungen</translation>
    </message>
    <message>
        <source>Add a database</source>
        <translation>Datenbank hinzufügen</translation>
    </message>
    <message>
        <source>Remove a database</source>
        <translation>Datenbank entfernen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DatabasesField</name>
    <message>
        <source>&amp;Add database</source>
        <translation>Da&amp;tenbank hinzufügen</translation>
    </message>
    <message>
        <source>&amp;Remove</source>
        <translation>Ent&amp;fernen</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>Datenbanken</translation>
    </message>
    <message>
        <source>Removes the database from the project. Howdah never drops a database.</source>
        <translation>Entfernt die Datenbank aus dem Projekt. Howdah löscht nie eine Datenbank.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DeployFlow</name>
    <message>
        <source>Cannot deploy in read-only mode</source>
        <translation>„Nur lesend“ ist an, darum wurde nichts ausgerollt</translation>
    </message>
    <message>
        <source>Turn off read-only mode at the top of the window, then deploy.</source>
        <translation>Oben im Fenster ausschalten, dann ausrollen.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DeployGate</name>
    <message>
        <source>%1 is unreachable</source>
        <translation>%1 wurde nicht erreicht</translation>
    </message>
    <message>
        <source>You allowed erasing on the Disks page. Erasing cannot be undone.</source>
        <translation>Auf der Seite „Platten“ erlaubt. Es lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>A deployment is running.</source>
        <translation>Ein Rollout läuft.</translation>
    </message>
    <message>
        <source>A comparison is running.</source>
        <translation>Die Hosts werden gerade verglichen.</translation>
    </message>
    <message>
        <source>The project has problems. Fix them first.</source>
        <translation>Der Entwurf hat Probleme; diese zuerst lösen.</translation>
    </message>
    <message>
        <source>1 secret is missing.</source>
        <translation>1 Geheimnis fehlt.</translation>
    </message>
    <message numerus="yes">
        <source>%n secrets are missing.</source>
        <translation>
            <numerusform>%n Geheimnis fehlt.</numerusform>
            <numerusform>%n Geheimnisse fehlen.</numerusform>
        </translation>
    </message>
    <message>
        <source>Compare with the hosts first.</source>
        <translation>Zuerst mit den Hosts vergleichen.</translation>
    </message>
    <message>
        <source>Could not create the plan.</source>
        <translation>Der Plan ließ sich nicht erstellen.</translation>
    </message>
    <message>
        <source>Some hosts are unreachable.</source>
        <translation>Nicht jeder Host wurde erreicht.</translation>
    </message>
    <message>
        <source>Resolve the blockers before you deploy.</source>
        <translation>Etwas steht im Weg; nichts würde ausgeführt.</translation>
    </message>
    <message>
        <source>Compare again before you deploy.</source>
        <translation>Vor dem Ausrollen erneut vergleichen.</translation>
    </message>
    <message>
        <source>1 warning must be fixed or accepted.</source>
        <translation>1 Warnung ist weder gelöst noch akzeptiert.</translation>
    </message>
    <message numerus="yes">
        <source>%n warnings must be fixed or accepted.</source>
        <translation>
            <numerusform>%n Warnung ist weder gelöst noch akzeptiert.</numerusform>
            <numerusform>%n Warnungen sind weder gelöst noch akzeptiert.</numerusform>
        </translation>
    </message>
    <message>
        <source>Missing: %1</source>
        <translation>Fehlt: %1</translation>
    </message>
    <message>
        <source>Enter repository keys on the Backups page, and passwords on the PostgreSQL or Network page.</source>
        <translation>Einzugeben auf der Seite, die es nutzt: „Backups“ für die Schlüssel des Repositorys, „PostgreSQL“ oder „Netzwerk“ für Passwörter.</translation>
    </message>
    <message>
        <source>The hosts match the project. Only the verification will run.</source>
        <translation>Die Hosts entsprechen dem Entwurf; hier wird nur der Dienst erneut nachgewiesen.</translation>
    </message>
    <message>
        <source>You will be asked to confirm the deployment.</source>
        <translation>„Ausrollen“ fragt vor dem Beginn noch einmal.</translation>
    </message>
    <message>
        <source>Deployment erases %1</source>
        <translation>„Ausrollen“ löscht %1</translation>
    </message>
    <message>
        <source>The secrets are not stored yet.</source>
        <translation>Die Geheimnisse sind noch nicht abgelegt.</translation>
    </message>
    <message>
        <source>The comparison is more than 15 minutes old; the hosts may have changed.</source>
        <translation>Der Vergleich mit den Hosts ist über 15 Minuten alt; sie können sich geändert haben.</translation>
    </message>
    <message>
        <source>The project has changed since the last comparison.</source>
        <translation>Der Entwurf wurde seit dem Vergleich mit den Hosts geändert.</translation>
    </message>
    <message>
        <source>Passwords or certificates have been changed, here or by another program, since the last comparison.</source>
        <translation>Passwörter oder Zertifikate wurden seit dem Vergleich mit den Hosts geändert, hier oder von einem anderen Programm.</translation>
    </message>
    <message>
        <source>%1 has a pending restart: %2</source>
        <translation>%1 wartet auf einen Neustart: %2</translation>
    </message>
    <message>
        <source>Deployment does not restart this member. Restart it from Monitor.</source>
        <translation>Das Ausrollen startet ihn nicht neu. Monitor tut es, wenn es passt.</translation>
    </message>
    <message>
        <source>The hosts have been changed since the last comparison.</source>
        <translation>Seit dem Vergleich wurde auf den Hosts etwas getan.</translation>
    </message>
    <message>
        <source>The last bucket test failed</source>
        <translation>Das Bucket hat den letzten Test abgelehnt</translation>
    </message>
    <message>
        <source>Deployment would fail at the first backup. See the cause on the Backups page and test again.</source>
        <translation>Das Ausrollen würde am ersten Backup scheitern. Den Grund nennt die Seite Backups; testen Sie dort erneut.</translation>
    </message>
    <message>
        <source>This result may be out of date. Check again on the Hosts page.</source>
        <translation>Seit diesem Befund hat sich etwas geändert: Prüfen Sie auf der Seite Hosts erneut.</translation>
    </message>
    <message>
        <source>Found by the last check on the Hosts page.</source>
        <translation>Ein Befund der letzten Prüfung auf der Seite Hosts.</translation>
    </message>
    <message>
        <source>You will be asked to confirm what will be erased.</source>
        <translation>„Ausrollen“ fragt noch einmal und nennt, was gelöscht wird.</translation>
    </message>
    <message>
        <source>Repair the backup repository and deploy again, or accept the data loss.</source>
        <translation>Reparieren Sie das Repository und rollen Sie erneut aus, oder akzeptieren Sie den Verlust.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DeployPage</name>
    <message>
        <source>Deploy</source>
        <translation>Ausrollen</translation>
    </message>
    <message>
        <source>&amp;Stop…</source>
        <translation>Hier anhal&amp;ten…</translation>
    </message>
    <message>
        <source>Nothing is deployed yet</source>
        <translation>Noch ist nichts ausgerollt</translation>
    </message>
    <message>
        <source>Review shows the planned files and commands before anything is changed. Click Deploy there to apply them. This page then shows each host’s progress, any failures and the final verification.</source>
        <translation>„Prüfen“ zeigt jede Datei und jeden Befehl, bevor etwas geändert wird. „Ausrollen“ dort führt sie aus; diese Seite zeigt jeden Host bei der Arbeit, was warum fehlschlug, und am Ende den Nachweis, dass der Cluster seinen Dienst tut.</translation>
    </message>
    <message>
        <source>Go to &amp;Review</source>
        <translation>Zu „&amp;Prüfen“</translation>
    </message>
    <message>
        <source>All hosts match the project</source>
        <translation>Jeder Host entspricht dem Entwurf</translation>
    </message>
    <message>
        <source>%1 of %2 steps done</source>
        <translation>%1 von %2 Schritten fertig</translation>
    </message>
    <message>
        <source>%1 failed</source>
        <translation>%1 fehlgeschlagen</translation>
    </message>
    <message>
        <source>%1 unreachable, retrying</source>
        <translation>%1 nicht erreicht, Howdah versucht es weiter</translation>
    </message>
    <message>
        <source>Stopping the running steps cleanly</source>
        <translation>Hält an: laufende Schritte werden sauber beendet</translation>
    </message>
    <message>
        <source>Continuing on the other hosts</source>
        <translation>Die anderen Hosts machen weiter</translation>
    </message>
    <message>
        <source>Comparing the hosts again…</source>
        <translation>Die Hosts werden erneut verglichen…</translation>
    </message>
    <message>
        <source>Applies the changes shown in Review, then verifies the cluster.</source>
        <translation>Führt aus, was „Prüfen“ gezeigt hat, und weist nach, dass der Cluster seinen Dienst tut.</translation>
    </message>
    <message>
        <source>started %1 · %2</source>
        <translation>begonnen %1 · %2</translation>
    </message>
    <message>
        <source>&amp;Resume</source>
        <translation>&amp;Fortsetzen</translation>
    </message>
    <message>
        <source>Compares the hosts again and runs the remaining steps</source>
        <translation>Vergleicht die Hosts erneut und führt den Rest aus</translation>
    </message>
    <message>
        <source>%1 is running and verified</source>
        <translation>%1 läuft, und das ist nachgewiesen</translation>
    </message>
    <message>
        <source>&amp;Open Monitor</source>
        <translation>Mon&amp;itor öffnen</translation>
    </message>
    <message>
        <source>Save &amp;deployment report…</source>
        <translation>&amp;Nachweis speichern…</translation>
    </message>
    <message>
        <source>All steps succeeded, but verification is incomplete</source>
        <translation>Jeder Schritt ist gelungen, aber der Nachweis ist unvollständig</translation>
    </message>
    <message>
        <source>Re&amp;peat verification</source>
        <translation>E&amp;rneut nachweisen</translation>
    </message>
    <message>
        <source>%1: all %2 steps done</source>
        <translation>%1: alle %2 Schritte sind fertig</translation>
    </message>
    <message>
        <source>%1: %2 of %3 steps remaining</source>
        <translation>%1: %2 von %3 Schritten stehen noch aus</translation>
    </message>
    <message>
        <source>“%1” will be interrupted and restarts when you resume</source>
        <translation>„%1“ wird beendet und beginnt beim Fortsetzen von vorn</translation>
    </message>
    <message>
        <source>“%1” was interrupted and restarts when you resume</source>
        <translation>„%1“ wurde beendet und beginnt beim Fortsetzen von vorn</translation>
    </message>
    <message>
        <source>Completed steps are not rolled back.</source>
        <translation>Was getan ist, bleibt; nichts wird zurückgenommen.</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Save deployment report</source>
        <translation>Nachweis speichern</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>Text (*.txt)</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>%1 gespeichert</translation>
    </message>
    <message>
        <source>Could not write %1: %2</source>
        <translation>%1 ließ sich nicht schreiben: %2</translation>
    </message>
    <message>
        <source>Keep r&amp;unning</source>
        <translation>We&amp;iterlaufen</translation>
    </message>
    <message>
        <source>taking longer than previous runs</source>
        <translation>länger als in früheren Läufen</translation>
    </message>
    <message>
        <source>about %1 left</source>
        <translation>noch etwa %1</translation>
    </message>
    <message>
        <source>Connec&amp;t…</source>
        <translation>&amp;Verbinden …</translation>
    </message>
    <message>
        <source>The time limit was reached. No host was left partially changed</source>
        <translation>Die Zeit ist um, und kein Host ist halb fertig</translation>
    </message>
    <message>
        <source>Verifying the result…</source>
        <translation>Das Ergebnis wird geprüft…</translation>
    </message>
    <message>
        <source>You stopped the run</source>
        <translation>Sie haben den Lauf angehalten</translation>
    </message>
    <message>
        <source>Stop this run?</source>
        <translation>Diesen Lauf anhalten?</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DeploymentDialog</name>
    <message>
        <source>Steps and commands</source>
        <translation>Schritte und Befehle</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>&amp;Preview again</source>
        <translation>Neue &amp;Vorschau</translation>
    </message>
    <message>
        <source>&amp;Preview</source>
        <translation>&amp;Vorschau</translation>
    </message>
    <message>
        <source>Querying the hosts…</source>
        <translation>Die Hosts werden abgefragt…</translation>
    </message>
    <message>
        <source>The preview does not change the cluster.</source>
        <translation>Die Vorschau ändert den Cluster nicht.</translation>
    </message>
    <message>
        <source>Press Preview to see the plan</source>
        <translation>„Vorschau“ zeigt den Plan</translation>
    </message>
    <message>
        <source>Restarts: %1</source>
        <translation>Neustarts: %1</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DetailsCard</name>
    <message>
        <source>%1/tcp %2: %3</source>
        <translation>%1/tcp %2: %3</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>Als Text kopieren</translation>
    </message>
    <message>
        <source>Copy the details as text</source>
        <translation>Details als Text kopieren</translation>
    </message>
    <message>
        <source>Details</source>
        <translation>Details</translation>
    </message>
    <message>
        <source>Select a host or a cell under Connectivity.</source>
        <translation>Einen Host wählen, oder eine Zelle in „Wer wen erreicht“.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DeviceDelegate</name>
    <message>
        <source>system disk</source>
        <translation>Systemplatte</translation>
    </message>
    <message>
        <source>in use</source>
        <translation>in Gebrauch</translation>
    </message>
    <message>
        <source>Device on %1</source>
        <translation>Gerät auf %1</translation>
    </message>
    <message>
        <source>None</source>
        <translation>Keines</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DeviceInspector</name>
    <message>
        <source>Device</source>
        <translation>Gerät</translation>
    </message>
    <message>
        <source>&amp;Leave unused</source>
        <translation>In &amp;Ruhe lassen</translation>
    </message>
    <message>
        <source>Disallo&amp;w erasing</source>
        <translation>Erlaub&amp;nis zurücknehmen</translation>
    </message>
    <message>
        <source>Allow erasing</source>
        <translation>Löschen erlauben</translation>
    </message>
    <message>
        <source>Review lists the disks that deployment will erase. Erasing cannot be undone.</source>
        <translation>Gelöscht wird erst beim Ausrollen; es steht in „Prüfen“ und lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>Device usage</source>
        <translation>Wozu es dient</translation>
    </message>
    <message>
        <source>Select a device in the list to see its contents and choose how to use it.</source>
        <translation>Ein Gerät der Liste wählen, um zu sehen, was darauf ist und was damit geschehen soll.</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>Disk</source>
        <translation>Platte</translation>
    </message>
    <message>
        <source>Serial</source>
        <translation>Seriennr.</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>Device ID</source>
        <translation>Bekannt als</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>UUID</source>
        <translation>UUID</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>Partitions</source>
        <translation>Teile</translation>
    </message>
    <message>
        <source>Mounted</source>
        <translation>Eingehängt</translation>
    </message>
    <message>
        <source>no</source>
        <translation>nein</translation>
    </message>
    <message>
        <source>Free</source>
        <translation>Frei</translation>
    </message>
    <message>
        <source>%1 of %2 at %3</source>
        <translation>%1 von %2 auf %3</translation>
    </message>
    <message>
        <source>Last read</source>
        <translation>Gelesen</translation>
    </message>
    <message>
        <source>This is the system disk</source>
        <translation>Das ist die Systemplatte</translation>
    </message>
    <message>
        <source>This disk contains the operating system and cannot be used.</source>
        <translation>Das Betriebssystem liegt darauf. Sie ist nicht wählbar.</translation>
    </message>
    <message>
        <source>This disk is in use</source>
        <translation>Diese Platte ist in Gebrauch</translation>
    </message>
    <message>
        <source>A mounted disk cannot be formatted. Unmount it first, or select the mode “Use as mounted”.</source>
        <translation>Sie ist eingehängt und wird daher nicht formatiert. Zuerst aushängen, oder „Wie eingehängt“ wählen.</translation>
    </message>
    <message>
        <source>This disk is set up</source>
        <translation>Diese Platte ist eingerichtet</translation>
    </message>
    <message>
        <source>Howdah created this filesystem. It will be mounted but never reformatted.</source>
        <translation>Howdah hat das Dateisystem darauf angelegt; es wird eingehängt und nie wieder formatiert.</translation>
    </message>
    <message>
        <source>This disk is read-only</source>
        <translation>Platte ist schreibgeschützt</translation>
    </message>
    <message>
        <source>It cannot be written to.</source>
        <translation>Auf sie lässt sich nichts schreiben.</translation>
    </message>
    <message>
        <source>This disk could not be read</source>
        <translation>Diese Platte war nicht lesbar</translation>
    </message>
    <message>
        <source>The disk’s contents are unknown, so it will not be formatted. Check the kernel log on the host.</source>
        <translation>Niemand weiß, was sie enthält, daher wird sie nicht formatiert. Das Kernel-Log des Hosts sagt mehr.</translation>
    </message>
    <message>
        <source>This disk has data</source>
        <translation>Diese Platte enthält Daten</translation>
    </message>
    <message>
        <source>Erasing is allowed, but no mount point is assigned.</source>
        <translation>Sie darf gelöscht werden, und nichts soll darauf.</translation>
    </message>
    <message>
        <source>It will not be used.</source>
        <translation>Sie bleibt unberührt.</translation>
    </message>
    <message>
        <source>This disk is blank</source>
        <translation>Diese Platte ist leer</translation>
    </message>
    <message>
        <source>Leave unused</source>
        <translation>In Ruhe lassen</translation>
    </message>
    <message>
        <source>Use for %1</source>
        <translation>Nutzen für %1</translation>
    </message>
    <message>
        <source>Choose a device</source>
        <translation>Gerät wählen</translation>
    </message>
    <message>
        <source>Allow erasing %1</source>
        <translation>Löschen von %1 erlauben</translation>
    </message>
    <message>
        <source>Disallow erasing</source>
        <translation>Erlaubnis zurücknehmen</translation>
    </message>
    <message>
        <source>This disk is used as is</source>
        <translation>Diese Platte wird genutzt, wie sie ist</translation>
    </message>
    <message>
        <source>The disk is mounted at %1. Howdah only sets the directory’s owner.</source>
        <translation>Sie ist auf %1 eingehängt. Nur der Besitzer dieses Verzeichnisses wird gesetzt.</translation>
    </message>
    <message>
        <source>Type the serial number to allow erasing:</source>
        <translation>Um das Löschen zu erlauben, die Seriennummer eintippen:</translation>
    </message>
    <message>
        <source>This disk contains %1 and will not be formatted. Choose another, or allow erasing.</source>
        <translation>Sie wird nicht formatiert: %1 ist darauf. Eine andere wählen, oder das Löschen erlauben.</translation>
    </message>
    <message>
        <source>Deployment will erase this disk. All its data will be lost: %1, %2.</source>
        <translation>Sie wird beim Ausrollen gelöscht. Alles darauf geht verloren: %1, %2.</translation>
    </message>
    <message>
        <source>Deployment will format this disk. No data will be lost.</source>
        <translation>Sie wird beim Ausrollen formatiert; nichts geht verloren.</translation>
    </message>
    <message>
        <source>Type the device ID to allow erasing:</source>
        <translation>Um das Löschen zu erlauben, den Namen eintippen, unter dem sie bekannt ist:</translation>
    </message>
    <message>
        <source>&amp;Use for data</source>
        <translation>&amp;Für Daten nutzen</translation>
    </message>
    <message>
        <source>These blank disks will be formatted, mounted at %1 and used for the data directory:</source>
        <translation>Das Ausrollen formatiert diese leeren Platten, hängt sie unter %1 ein und legt dort das Datenverzeichnis an:</translation>
    </message>
    <message>
        <source>No matching blank disk was found on %1.</source>
        <translation>Auf %1 wurde keine passende leere Platte gefunden.</translation>
    </message>
    <message>
        <source>Use disks for data</source>
        <translation>Platten für Daten nutzen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DeviceModel</name>
    <message>
        <source>Device</source>
        <translation>Gerät</translation>
    </message>
    <message>
        <source>Size</source>
        <translation>Größe</translation>
    </message>
    <message>
        <source>Model and serial</source>
        <translation>Modell und Seriennr.</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Mounted at</source>
        <translation>Eingehängt auf</translation>
    </message>
    <message>
        <source>Planned use</source>
        <translation>Wird zu</translation>
    </message>
    <message>
        <source>reading devices…</source>
        <translation>Geräte werden gelesen…</translation>
    </message>
    <message>
        <source>not read yet</source>
        <translation>noch nicht gelesen</translation>
    </message>
    <message numerus="yes">
        <source>%n device(s)</source>
        <translation>
            <numerusform>%n Gerät</numerusform>
            <numerusform>%n Geräte</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 on %2, %3, serial %4, %5, %6</source>
        <translation>%1 auf %2, %3, Seriennr. %4, %5, %6</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>%1 · %2</source>
        <translation>%1 · %2</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DiffView</name>
    <message>
        <source>Changes</source>
        <translation>Änderungen</translation>
    </message>
    <message>
        <source>Current file on the host</source>
        <translation>Wie es auf dem Host ist</translation>
    </message>
    <message>
        <source>File after deployment</source>
        <translation>Wie es sein wird</translation>
    </message>
    <message>
        <source>Whole file</source>
        <translation>Ganze Datei</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DiskBars</name>
    <message>
        <source>%1 % of %2</source>
        <translation>%1 % von %2</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DisksPage</name>
    <message>
        <source>nothing</source>
        <translation>nichts</translation>
    </message>
    <message>
        <source>nothing is mounted at %1</source>
        <translation>auf %1 ist nichts eingehängt</translation>
    </message>
    <message>
        <source>%1, %2 free</source>
        <translation>%1, %2 frei</translation>
    </message>
    <message>
        <source>system disk: choose another disk</source>
        <translation>die Systemplatte: eine andere wählen</translation>
    </message>
    <message>
        <source>mounted at %1</source>
        <translation>eingehängt auf %1</translation>
    </message>
    <message>
        <source>%1, set up</source>
        <translation>%1, vorhanden</translation>
    </message>
    <message>
        <source>read-only</source>
        <translation>schreibgeschützt</translation>
    </message>
    <message>
        <source>unreadable</source>
        <translation>es war nicht lesbar</translation>
    </message>
    <message>
        <source>has data: %1</source>
        <translation>enthält Daten: %1</translation>
    </message>
    <message>
        <source>%1, blank</source>
        <translation>%1, leer</translation>
    </message>
    <message>
        <source>swap</source>
        <translation>Swap</translation>
    </message>
    <message>
        <source>could not be read</source>
        <translation>war nicht lesbar</translation>
    </message>
    <message>
        <source>empty partition table</source>
        <translation>leere Partitionstabelle</translation>
    </message>
    <message numerus="yes">
        <source>%n partition(s)</source>
        <translation>
            <numerusform>%n Partition</numerusform>
            <numerusform>%n Partitionen</numerusform>
        </translation>
    </message>
    <message>
        <source>blank</source>
        <translation>leer</translation>
    </message>
    <message>
        <source>no data disk</source>
        <translation>keine Zusatzplatte</translation>
    </message>
    <message>
        <source>not selected</source>
        <translation>nicht gewählt</translation>
    </message>
    <message>
        <source>devices not read yet</source>
        <translation>Geräte noch nicht gelesen</translation>
    </message>
    <message>
        <source>choose…</source>
        <translation>wählen…</translation>
    </message>
    <message>
        <source>no device selected</source>
        <translation>kein Gerät gewählt</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>nicht vorhanden</translation>
    </message>
    <message>
        <source>system disk</source>
        <translation>Systemplatte</translation>
    </message>
    <message>
        <source>refused: system disk</source>
        <translation>abgelehnt: Systemplatte</translation>
    </message>
    <message>
        <source>%1, owner only</source>
        <translation>%1, nur Besitzer</translation>
    </message>
    <message>
        <source>unused; erasing allowed</source>
        <translation>unberührt; Löschen erlaubt</translation>
    </message>
    <message>
        <source>%1, format %2</source>
        <translation>%1, %2 formatieren</translation>
    </message>
    <message>
        <source>erase, %1, format %2</source>
        <translation>gelöscht, %1, %2 formatieren</translation>
    </message>
    <message>
        <source>undecided</source>
        <translation>nicht entschieden</translation>
    </message>
    <message>
        <source>refused</source>
        <translation>abgelehnt</translation>
    </message>
    <message>
        <source>Disks</source>
        <translation>Platten</translation>
    </message>
    <message>
        <source>&amp;Add mount point</source>
        <translation>Einhänge&amp;punkt hinzufügen</translation>
    </message>
    <message>
        <source>&amp;Read devices again</source>
        <translation>Geräte erneut &amp;lesen</translation>
    </message>
    <message>
        <source>Match on all h&amp;osts</source>
        <translation>Auf allen H&amp;osts gleich wählen</translation>
    </message>
    <message>
        <source>Remove</source>
        <translation>Entfernen</translation>
    </message>
    <message>
        <source>Mount points</source>
        <translation>Einhängepunkte</translation>
    </message>
    <message>
        <source>No data disk</source>
        <translation>Keine Zusatzplatte</translation>
    </message>
    <message>
        <source>Use as mounted, set owner</source>
        <translation>Wie eingehängt, Besitzer setzen</translation>
    </message>
    <message>
        <source>Format and mount</source>
        <translation>Formatieren, einhängen</translation>
    </message>
    <message>
        <source>Disk mode</source>
        <translation>Was mit den Platten geschieht</translation>
    </message>
    <message>
        <source>Filesystem</source>
        <translation>Dateisystem</translation>
    </message>
    <message>
        <source>Change the disk mode</source>
        <translation>Ändern, was mit den Platten geschieht</translation>
    </message>
    <message>
        <source>Choose the filesystem</source>
        <translation>Dateisystem wählen</translation>
    </message>
    <message>
        <source>Devices found</source>
        <translation>Gefundene Geräte</translation>
    </message>
    <message>
        <source>identified by hardware ID, so device order does not matter</source>
        <translation>nach Namen der Hardware gespeichert, eine andere Reihenfolge schadet also nicht</translation>
    </message>
    <message>
        <source>Devices of the database hosts</source>
        <translation>Geräte der Datenbank-Hosts</translation>
    </message>
    <message>
        <source>data is stored on the system disk</source>
        <translation>die Daten bleiben auf der Systemplatte</translation>
    </message>
    <message>
        <source>all database hosts use the same mount points</source>
        <translation>gleich auf jedem Datenbank-Host</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>und %n weiterer</numerusform>
            <numerusform>und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>read %1</source>
        <translation>gelesen %1</translation>
    </message>
    <message>
        <source>not read yet</source>
        <translation>noch nicht gelesen</translation>
    </message>
    <message>
        <source>&amp;Stop reading</source>
        <translation>Lesen anhal&amp;ten</translation>
    </message>
    <message numerus="yes">
        <source>%1 on %n host(s)</source>
        <translation>
            <numerusform>%1 auf %n Host</numerusform>
            <numerusform>%1 auf %n Hosts</numerusform>
        </translation>
    </message>
    <message>
        <source>Match disks on all hosts</source>
        <translation>Auf allen Hosts gleich wählen</translation>
    </message>
    <message>
        <source>no database hosts yet</source>
        <translation>es gibt noch keinen Datenbank-Host</translation>
    </message>
    <message>
        <source>Add database hosts on the Hosts page to see their devices here.</source>
        <translation>Auf der Seite Hosts Datenbank-Hosts hinzufügen; hier stehen dann deren Geräte.</translation>
    </message>
    <message>
        <source>&amp;Read devices</source>
        <translation>Geräte &amp;lesen</translation>
    </message>
    <message>
        <source>Add a database host first.</source>
        <translation>Es gibt noch keinen Datenbank-Host.</translation>
    </message>
    <message>
        <source>will be erased: %1</source>
        <translation>wird gelöscht: %1</translation>
    </message>
    <message>
        <source>Disks are formatted only when you deploy.</source>
        <translation>Platten werden erst beim Ausrollen formatiert.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DriftDialog</name>
    <message>
        <source>Upd&amp;ate the project</source>
        <translation>Ins Projekt ü&amp;bernehmen</translation>
    </message>
    <message>
        <source>A&amp;pply to the cluster…</source>
        <translation>Auf den Cluster &amp;anwenden…</translation>
    </message>
    <message>
        <source>Configuration drift: %1</source>
        <translation>Abweichung: %1</translation>
    </message>
    <message>
        <source>Setting</source>
        <translation>Einstellung</translation>
    </message>
    <message>
        <source>In the project</source>
        <translation>Im Projekt</translation>
    </message>
    <message>
        <source>In the cluster</source>
        <translation>Im Cluster</translation>
    </message>
    <message>
        <source>Settings that differ</source>
        <translation>Abweichende Einstellungen</translation>
    </message>
    <message>
        <source>Compare &amp;everything…</source>
        <translation>Alles &amp;vergleichen…</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Could not read the configuration from any member.</source>
        <translation>Kein Mitglied nennt gerade seine Konfiguration.</translation>
    </message>
    <message>
        <source>The cluster configuration matches the project.</source>
        <translation>Der Cluster ist so eingestellt, wie das Projekt es sagt.</translation>
    </message>
    <message numerus="yes">
        <source>%n setting(s) differ</source>
        <translation>
            <numerusform>%n Einstellung weicht ab</numerusform>
            <numerusform>%n Einstellungen weichen ab</numerusform>
        </translation>
    </message>
    <message>
        <source>not set</source>
        <translation>nicht gesetzt</translation>
    </message>
    <message>
        <source>This value cannot be stored in a project</source>
        <translation>Das kann ein Projekt nicht ausdrücken</translation>
    </message>
    <message>
        <source>Read-only mode is on</source>
        <translation>Nur-Lesen ist an</translation>
    </message>
    <message>
        <source>Copy %1 into the project</source>
        <translation>%1 übernehmen</translation>
    </message>
    <message>
        <source>&amp;Apply</source>
        <translation>&amp;Anwenden</translation>
    </message>
    <message>
        <source>Source</source>
        <translation>Stammt aus</translation>
    </message>
    <message>
        <source>No drift found, but the PostgreSQL settings in effect on %1 could not be read.</source>
        <translation>Soweit zu sehen ist, weicht nichts ab; wonach sich PostgreSQL auf %1 richtet, ist nicht bekannt.</translation>
    </message>
    <message>
        <source>Patroni’s configuration</source>
        <translation>Patronis Konfiguration</translation>
    </message>
    <message>
        <source>The Review page shows the step that resets this setting</source>
        <translation>„Prüfen“ zeigt den Schritt, der es zurücksetzt</translation>
    </message>
    <message>
        <source>Compares the project with Patroni’s dynamic configuration and the PostgreSQL settings in effect on each member. “Compare everything” also checks files, packages and services.</source>
        <translation>Von Patronis dynamischer Konfiguration das, was das nächste Ausrollen setzen würde, und wonach sich das PostgreSQL jedes Mitglieds richtet. „Alles vergleichen“ sieht auch Dateien, Pakete und Dienste an.</translation>
    </message>
    <message>
        <source>Reading host resources to calculate automatic settings…</source>
        <translation>Die Größe der Hosts wird gelesen, aus der das Ausrollen Einstellungen berechnet …</translation>
    </message>
    <message>
        <source>No drift in the project’s explicit settings. Settings calculated from host resources were not compared, because some hosts could not be read.</source>
        <translation>Was das Projekt nennt, weicht nicht ab. Was aus der Größe der Hosts berechnet wird, ließ sich nicht vergleichen: Nicht jeder Host war zu lesen.</translation>
    </message>
    <message>
        <source>Settings that differ are listed here.</source>
        <translation>Hier stehen die Einstellungen, die abweichen.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::EventLanes</name>
    <message>
        <source>Event chart</source>
        <translation>Ereignisse auf einer Zeitleiste</translation>
    </message>
</context>
<context>
    <name>howdah::ui::EventModel</name>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Members</source>
        <translation>Mitglieder</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Backups</translation>
    </message>
    <message>
        <source>Monitored</source>
        <translation>Beobachtet</translation>
    </message>
    <message>
        <source>%1, for %2</source>
        <translation>%1, für %2</translation>
    </message>
    <message>
        <source>Time</source>
        <translation>Zeit</translation>
    </message>
    <message>
        <source>Category</source>
        <translation>Spur</translation>
    </message>
    <message>
        <source>Event</source>
        <translation>Was geschah</translation>
    </message>
    <message>
        <source>Detail</source>
        <translation>Einzelheit</translation>
    </message>
    <message>
        <source>Restorable</source>
        <translation>Wiederherstellbar</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ExtensionsField</name>
    <message>
        <source>Install this extension’s packages</source>
        <translation>Pakete dieser Erweiterung installieren</translation>
    </message>
    <message>
        <source>Further extensions</source>
        <translation>Weitere Erweiterungen</translation>
    </message>
    <message>
        <source>Choose the extensions</source>
        <translation>Erweiterungen wählen</translation>
    </message>
    <message>
        <source>The TimescaleDB edition depends on your packages.</source>
        <translation>Die TimescaleDB-Edition hängt von Ihren Paketen ab.</translation>
    </message>
    <message>
        <source>TimescaleDB Apache 2 Edition: no compression or continuous aggregates.</source>
        <translation>TimescaleDB Apache 2 Edition: ohne Kompression und Continuous Aggregates.</translation>
    </message>
    <message>
        <source>Others, e.g. vector</source>
        <translation>Weitere, z. B. vector</translation>
    </message>
</context>
<context>
    <name>howdah::ui::FailoverDialog</name>
    <message>
        <source>Type the cluster name, %1, to confirm the failover:</source>
        <translation>Zum Erlauben des Failovers den Clusternamen %1 eintippen:</translation>
    </message>
    <message>
        <source>Fail over</source>
        <translation>Failover</translation>
    </message>
    <message>
        <source>Failover: %1</source>
        <translation>Failover: %1</translation>
    </message>
    <message>
        <source>Failover can lose committed transactions</source>
        <translation>Dabei können bestätigte Daten verloren gehen</translation>
    </message>
    <message>
        <source>The cluster has no leader, and the last WAL position of the previous leader is unknown.</source>
        <translation>Es gibt keinen Leader, und niemand weiß, was der letzte geschrieben hat.</translation>
    </message>
    <message>
        <source>The cluster has no leader, and the last WAL position of %1 cannot be read. It is safer to bring %1 back online.</source>
        <translation>Es gibt keinen Leader, und %1 kann nicht gefragt werden, was dort zuletzt geschrieben wurde. %1 zurückzuholen ist der sicherere Weg.</translation>
    </message>
    <message>
        <source>Expected data loss</source>
        <translation>Was verloren geht</translation>
    </message>
    <message>
        <source>The old leader is shut down or isolated from all c&amp;lients.</source>
        <translation>Der alte Leader ist abgeschaltet oder von allen C&amp;lients getrennt.</translation>
    </message>
    <message>
        <source>%1 is shut down or isolated from all c&amp;lients.</source>
        <translation>%1 ist abgeschaltet oder von allen C&amp;lients getrennt.</translation>
    </message>
    <message>
        <source>Otherwise two servers may accept writes at the same time (split-brain).</source>
        <translation>Sonst nehmen womöglich zwei Leader zugleich Schreibzugriffe an.</translation>
    </message>
    <message>
        <source>No member is eligible for promotion.</source>
        <translation>Kein Mitglied kann übernehmen.</translation>
    </message>
    <message>
        <source>Unknown: no WAL position was recorded for the previous leader.</source>
        <translation>Wie viel, ist unbekannt: vom letzten Leader liegt keine Messung vor.</translation>
    </message>
    <message>
        <source>At least %1 of WAL is lost, based on the last sample of %2 (%3). Any later writes on %2 are unknown.</source>
        <translation>Mindestens %1 WAL, verglichen mit der letzten Messung von %2 (%3). Was %2 danach schrieb, ist unbekannt.</translation>
    </message>
    <message>
        <source>Fail over to %1</source>
        <translation>Failover auf %1</translation>
    </message>
    <message>
        <source>Select an eligible member.</source>
        <translation>Ein Mitglied wählen, das übernehmen kann.</translation>
    </message>
    <message>
        <source>First confirm that the old leader is shut down or isolated.</source>
        <translation>Zuerst bestätigen, dass der alte Leader abgeschaltet ist.</translation>
    </message>
    <message>
        <source>No data loss up to the last sample of %1 (%2). Any later writes on %1 are unknown.</source>
        <translation>Nichts bis zur letzten Messung von %1 (%2). Was %1 danach schrieb, ist unbekannt.</translation>
    </message>
    <message>
        <source>%1 holds the leader lock.</source>
        <translation>%1 hält die Leader-Sperre.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::FailureCard</name>
    <message>
        <source>Show in &amp;log</source>
        <translation>Im &amp;Log zeigen</translation>
    </message>
    <message>
        <source>Previous failure</source>
        <translation>Voriger Fehler</translation>
    </message>
    <message>
        <source>Next failure</source>
        <translation>Nächster Fehler</translation>
    </message>
    <message>
        <source>Error output</source>
        <translation>Die Zeile, die es sagt</translation>
    </message>
    <message>
        <source>&amp;Other actions</source>
        <translation>Andere Ausw&amp;ege</translation>
    </message>
    <message>
        <source>Open step log</source>
        <translation>Log des Schritts öffnen</translation>
    </message>
    <message>
        <source>Copy error details</source>
        <translation>Für Bericht kopieren</translation>
    </message>
    <message>
        <source>Save logs…</source>
        <translation>Logs speichern…</translation>
    </message>
    <message>
        <source>Compares the hosts again and runs the remaining steps</source>
        <translation>Vergleicht die Hosts erneut und führt den Rest aus</translation>
    </message>
    <message>
        <source>Wait for the other hosts to finish before you resume</source>
        <translation>Die anderen Hosts arbeiten noch; der Rest kann danach laufen</translation>
    </message>
    <message>
        <source>Deployment stopped: %1</source>
        <translation>Ausrollen angehalten: %1</translation>
    </message>
    <message>
        <source>Deployment stopped on %1: %2</source>
        <translation>Ausrollen angehalten auf %1: %2</translation>
    </message>
    <message>
        <source>Output from %1, step %2: %3</source>
        <translation>Gelesen auf %1 in Schritt %2, %3</translation>
    </message>
    <message>
        <source>No known fix for this error. See the log for the host’s full output.</source>
        <translation>Howdah kennt keine Abhilfe. Das Log vor dem Fehler hat alles, was der Host gesagt hat.</translation>
    </message>
    <message>
        <source>Fix: %1</source>
        <translation>Abhilfe: %1</translation>
    </message>
    <message>
        <source>Resume after the fi&amp;x</source>
        <translation>Nach Abhilfe fort&amp;setzen</translation>
    </message>
    <message>
        <source>&amp;Retry</source>
        <translation>Wiederh&amp;olen</translation>
    </message>
    <message>
        <source>&amp;Retry step %1</source>
        <translation>Schritt %1 wiederh&amp;olen</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
    <message>
        <source>Host %1, step %2: %3</source>
        <translation>Host %1, Schritt %2: %3</translation>
    </message>
    <message>
        <source>Fix:</source>
        <translation>Abhilfe:</translation>
    </message>
</context>
<context>
    <name>howdah::ui::FieldLabels</name>
    <message>
        <source>“%1” (%2)</source>
        <translation>„%1“ (%2)</translation>
    </message>
</context>
<context>
    <name>howdah::ui::FileField</name>
    <message>
        <source>Browse…</source>
        <translation>Auswählen…</translation>
    </message>
</context>
<context>
    <name>howdah::ui::FilesWindow</name>
    <message>
        <source>&amp;Refresh</source>
        <translation>Neu &amp;lesen</translation>
    </message>
    <message>
        <source>Configuration files on %1</source>
        <translation>Konfigurationsdateien von %1</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>File contents</source>
        <translation>Inhalt der Datei</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>loading…</source>
        <translation>wird gelesen…</translation>
    </message>
    <message>
        <source>no configuration files found</source>
        <translation>keine der Dateien ist da</translation>
    </message>
    <message>
        <source>updated at %1</source>
        <translation>gelesen um %1</translation>
    </message>
</context>
<context>
    <name>howdah::ui::FindField</name>
    <message>
        <source>Find</source>
        <translation>Suchen</translation>
    </message>
    <message>
        <source>Find (%1)</source>
        <translation>Suchen (%1)</translation>
    </message>
</context>
<context>
    <name>howdah::ui::FormPage</name>
    <message>
        <source>Advanced settings</source>
        <translation>Erweiterte Einstellungen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::FreshSwitch</name>
    <message>
        <source>Auto-chec&amp;k</source>
        <translation>A&amp;ktuell halten</translation>
    </message>
</context>
<context>
    <name>howdah::ui::GateList</name>
    <message>
        <source>Before you deploy</source>
        <translation>Vor dem Ausrollen</translation>
    </message>
    <message>
        <source>Accepted</source>
        <translation>Akzeptiert</translation>
    </message>
    <message>
        <source>Accept: %1</source>
        <translation>Akzeptieren: %1</translation>
    </message>
    <message>
        <source>Accept this warning and deploy anyway</source>
        <translation>Gelesen; trotzdem ausrollen</translation>
    </message>
    <message>
        <source>No blockers or warnings</source>
        <translation>Keine Hindernisse oder Warnungen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::GiveBackDialog</name>
    <message>
        <source>Undo the adoption of %1</source>
        <translation>Die übernommenen Server von %1 zurückgeben</translation>
    </message>
    <message>
        <source>Stops Patroni on every member and starts the original servers again with their own settings and the current data.</source>
        <translation>Macht die Übernahme rückgängig: Patroni wird auf jedem Mitglied angehalten, und die ursprünglichen Server starten wieder, mit ihren eigenen Einstellungen und den aktuellen Daten.</translation>
    </message>
    <message>
        <source>Revert to ori&amp;ginal servers</source>
        <translation>Jetzt &amp;zurückgeben</translation>
    </message>
    <message>
        <source>There are no adopted servers</source>
        <translation>Kein Server ist übernommen</translation>
    </message>
    <message>
        <source>All clients will be disconnected</source>
        <translation>Die Verbindungen aller Clients werden getrennt</translation>
    </message>
    <message>
        <source>Afterward, clients must connect directly to the original primary. Howdah&apos;s load balancers and automatic failover will no longer work.</source>
        <translation>Danach müssen sie sich direkt mit dem ursprünglichen Primary verbinden. Die Load-Balancer und der automatische Failover von Howdah funktionieren dann nicht mehr.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::HelpWindow</name>
    <message>
        <source>Howdah manual</source>
        <translation>Handbuch von Howdah</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>&amp;Back</source>
        <translation>&amp;Zurück</translation>
    </message>
    <message>
        <source>&amp;Forward</source>
        <translation>&amp;Vor</translation>
    </message>
    <message>
        <source>Manual</source>
        <translation>Handbuch</translation>
    </message>
    <message>
        <source>Search the manual</source>
        <translation>Im Handbuch suchen</translation>
    </message>
    <message>
        <source>No matching pages.</source>
        <translation>Das steht auf keiner Seite.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::HistoryStrip</name>
    <message>
        <source>Last 7 days: %1 of %2 six-hour periods monitored, %3 with a problem, %4 with a warning</source>
        <translation>Letzte 7 Tage: %1 von %2 Sechs-Stunden-Abschnitten beobachtet, %3 mit Problem, %4 mit Warnung</translation>
    </message>
</context>
<context>
    <name>howdah::ui::HostKeyCard</name>
    <message>
        <source>Compare with a pasted fingerprint…</source>
        <translation>Mit eingefügtem Fingerabdruck vergleichen…</translation>
    </message>
    <message>
        <source>Trust this key</source>
        <translation>Schlüssel vertrauen</translation>
    </message>
    <message>
        <source>Skip for now</source>
        <translation>Vorerst auslassen</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Copy fingerprint</source>
        <translation>Fingerabdruck kopieren</translation>
    </message>
    <message>
        <source>Run on the host’s console:</source>
        <translation>Auf der Konsole:</translation>
    </message>
    <message>
        <source>Pasted fingerprint</source>
        <translation>Eingefügter Fingerabdruck</translation>
    </message>
    <message>
        <source>SHA256:… from the console</source>
        <translation>SHA256:… von der Konsole</translation>
    </message>
    <message>
        <source>Compare</source>
        <translation>Vergleichen</translation>
    </message>
    <message>
        <source>Trust the host key of %1%2?</source>
        <translation>Dem Host-Schlüssel von %1%2 vertrauen?</translation>
    </message>
    <message>
        <source>%1  ·  question %2</source>
        <translation>%1  ·  Frage %2</translation>
    </message>
    <message>
        <source>This host key is not in your known_hosts file. Howdah sends no credentials to the host until you trust the key.</source>
        <translation>Der Host-Schlüssel steht nicht in Ihrer known_hosts. Bis zur Entscheidung sendet Howdah weder Passwort noch Schlüssel.</translation>
    </message>
    <message>
        <source>Fingerprint %1</source>
        <translation>Fingerabdruck %1</translation>
    </message>
    <message>
        <source>The fingerprints do not match. Do not continue: this could be a man-in-the-middle attack.</source>
        <translation>Der eingefügte Fingerabdruck ist ein anderer. Nicht fortfahren: jemand könnte zwischen Ihnen und dem Host stehen.</translation>
    </message>
    <message>
        <source>This is not a SHA256 fingerprint. Paste the output of the command above.</source>
        <translation>Das ist kein SHA256-Fingerabdruck. Einzufügen ist die Zeile, die der Befehl oben ausgibt.</translation>
    </message>
    <message>
        <source>Howdah does not connect to %1 until you trust its host key.</source>
        <translation>%1 wird nicht gefragt, bis Sie entscheiden.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::HostLog</name>
    <message>
        <source>Log of %1</source>
        <translation>Log von %1</translation>
    </message>
    <message>
        <source>Lines with errors: %1</source>
        <translation>Zeilen mit Fehlern: %1</translation>
    </message>
    <message>
        <source>Lines with warnings: %1</source>
        <translation>Zeilen mit Warnungen: %1</translation>
    </message>
</context>
<context>
    <name>howdah::ui::HostRow</name>
    <message>
        <source>%1 CPU</source>
        <translation>%1 CPU</translation>
    </message>
    <message>
        <source>Custom…</source>
        <translation>Angepasst…</translation>
    </message>
    <message>
        <source>IP or DNS name</source>
        <translation>IP oder DNS-Name</translation>
    </message>
    <message>
        <source>Change roles</source>
        <translation>Rollen ändern</translation>
    </message>
    <message>
        <source>Default…</source>
        <translation>Standard…</translation>
    </message>
    <message>
        <source>Name of host %1</source>
        <translation>Name von Host %1</translation>
    </message>
    <message>
        <source>Address of %1</source>
        <translation>Adresse von %1</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>SSH and options of %1</source>
        <translation>SSH und Optionen von %1</translation>
    </message>
    <message>
        <source>Remove %1</source>
        <translation>%1 entfernen</translation>
    </message>
    <message>
        <source>Status of %1: %2</source>
        <translation>Status von %1: %2</translation>
    </message>
    <message>
        <source>Rename host</source>
        <translation>Host umbenennen</translation>
    </message>
    <message>
        <source>Change address</source>
        <translation>Adresse ändern</translation>
    </message>
</context>
<context>
    <name>howdah::ui::HostTable</name>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>Name</source>
        <translation>Name</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>Roles</source>
        <translation>Rollen</translation>
    </message>
    <message>
        <source>SSH and options</source>
        <translation>SSH und Optionen</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>Status</source>
        <translation>Status</translation>
    </message>
</context>
<context>
    <name>howdah::ui::HostsPage</name>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>&amp;Add host</source>
        <translation>H&amp;ost hinzufügen</translation>
    </message>
    <message>
        <source>Add seve&amp;ral…</source>
        <translation>Mehrere hinzu&amp;fügen…</translation>
    </message>
    <message>
        <source>&amp;Import…</source>
        <translation>&amp;Importieren…</translation>
    </message>
    <message>
        <source>St&amp;op</source>
        <translation>Anhal&amp;ten</translation>
    </message>
    <message>
        <source>Check h&amp;osts</source>
        <translation>Hosts p&amp;rüfen</translation>
    </message>
    <message>
        <source>A deployment is running and checks the hosts itself.</source>
        <translation>Ein Rollout läuft; er fragt die Hosts selbst.</translation>
    </message>
    <message>
        <source>Add a host first.</source>
        <translation>Es gibt noch keinen Host.</translation>
    </message>
    <message>
        <source>Add host</source>
        <translation>Host hinzufügen</translation>
    </message>
    <message>
        <source>Add hosts</source>
        <translation>Hosts hinzufügen</translation>
    </message>
    <message>
        <source>Remove host</source>
        <translation>Host entfernen</translation>
    </message>
    <message>
        <source>Checking the hosts changes nothing on them.</source>
        <translation>Die Prüfung ändert nichts auf den Hosts.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ImportDialog</name>
    <message>
        <source>Imported settings</source>
        <translation>Was übernommen wurde</translation>
    </message>
    <message>
        <source>Notes</source>
        <translation>Gut zu wissen</translation>
    </message>
    <message>
        <source>Create &amp;project</source>
        <translation>&amp;Projekt anlegen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Read as %1.</source>
        <translation>Gelesen als %1.</translation>
    </message>
    <message>
        <source>files to import</source>
        <translation>Dateien zum Importieren</translation>
    </message>
    <message>
        <source>All files (*)</source>
        <translation>Alle Dateien (*)</translation>
    </message>
    <message>
        <source>Choose or drop an Ansible inventory with its variables, a pigsty.yml, or a patroni.yml with the output of patronictl list. You can review the imported settings before the project is created.</source>
        <translation>Ein Inventory von Ansible mit seinen Variablen, pigsty.yml oder eine patroni.yml mit der Ausgabe von patronictl list wählen oder hierher ziehen. Angelegt wird erst, wenn zu sehen war, was übernommen wird.</translation>
    </message>
    <message>
        <source>Import an inventory or patroni.yml</source>
        <translation>Inventory oder patroni.yml importieren</translation>
    </message>
    <message>
        <source>&amp;Files</source>
        <translation>&amp;Dateien</translation>
    </message>
    <message>
        <source>C&amp;luster</source>
        <translation>C&amp;luster</translation>
    </message>
    <message>
        <source>needed only if the files define several clusters</source>
        <translation>wenn die Dateien mehrere enthalten</translation>
    </message>
    <message>
        <source>&amp;Summary</source>
        <translation>&amp;Zusammenfassung</translation>
    </message>
    <message>
        <source>Side &amp;by side</source>
        <translation>Datei &amp;neben Projekt</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ImportPreview</name>
    <message>
        <source>Source file</source>
        <translation>Ihre Datei</translation>
    </message>
    <message>
        <source>Project</source>
        <translation>Das Projekt</translation>
    </message>
    <message>
        <source>File to show</source>
        <translation>Welche der Dateien</translation>
    </message>
</context>
<context>
    <name>howdah::ui::InsideSection</name>
    <message>
        <source>could not be read</source>
        <translation>nicht lesbar</translation>
    </message>
    <message numerus="yes">
        <source>%n more</source>
        <translation>
            <numerusform>%n weitere</numerusform>
            <numerusform>%n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>&amp;Inspect</source>
        <translation>H&amp;ineinsehen</translation>
    </message>
    <message>
        <source>Mounts the disk read-only without journal replay, reads its contents, then unmounts it</source>
        <translation>Hängt es auf seinem Host nur lesend ein, ohne sein Journal nachzuspielen, liest und hängt es wieder aus</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>A&amp;nhalten</translation>
    </message>
    <message>
        <source>&amp;Inspect again</source>
        <translation>Erneut h&amp;ineinsehen</translation>
    </message>
    <message>
        <source>Mounting read-only on %1 and reading…</source>
        <translation>%1 hängt es nur lesend ein und liest…</translation>
    </message>
    <message>
        <source>Inspected at %1 (mounted read-only, then unmounted).</source>
        <translation>Um %1 durch nur lesendes Einhängen angesehen, inzwischen ausgehängt.</translation>
    </message>
    <message>
        <source>Contains a PostgreSQL %1 data directory</source>
        <translation>Darin: ein Datenverzeichnis von PostgreSQL %1</translation>
    </message>
    <message>
        <source>Path</source>
        <translation>Pfad</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>Datenbanken</translation>
    </message>
    <message>
        <source>Last used</source>
        <translation>Zuletzt benutzt</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>not shut down cleanly; its WAL is needed for recovery</source>
        <translation>nicht sauber beendet; zum Öffnen ist sein WAL nötig</translation>
    </message>
    <message>
        <source>System ID</source>
        <translation>System-ID</translation>
    </message>
    <message>
        <source>The filesystem is empty</source>
        <translation>Das Dateisystem ist leer</translation>
    </message>
    <message>
        <source>No PostgreSQL data directory found</source>
        <translation>Kein Datenverzeichnis von PostgreSQL darin</translation>
    </message>
    <message>
        <source>Contents</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>In use</source>
        <translation>Belegt</translation>
    </message>
    <message>
        <source>%1 of %2</source>
        <translation>%1 von %2</translation>
    </message>
</context>
<context>
    <name>howdah::ui::Inspector</name>
    <message>
        <source>&amp;Logs</source>
        <translation>&amp;Logs</translation>
    </message>
    <message>
        <source>Inspector</source>
        <translation>Inspektor</translation>
    </message>
    <message>
        <source>Replay lag, last 30 minutes</source>
        <translation>Replay-Rückstand, letzte 30 Minuten</translation>
    </message>
    <message>
        <source>Disks</source>
        <translation>Platten</translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation>Load-Balancer</translation>
    </message>
    <message>
        <source>etcd</source>
        <translation>etcd</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Replica, synchronous</source>
        <translation>Replika, synchron</translation>
    </message>
    <message>
        <source>Replica, asynchronous</source>
        <translation>Replika, asynchron</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>streaming from %1</source>
        <translation>streamt von %1</translation>
    </message>
    <message>
        <source>Reason</source>
        <translation>Grund</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Timeline</translation>
    </message>
    <message>
        <source>%1, same as the leader</source>
        <translation>%1, wie der Leader</translation>
    </message>
    <message>
        <source>%1 (leader is on %2)</source>
        <translation>%1, der Leader ist auf %2</translation>
    </message>
    <message>
        <source>Written LSN</source>
        <translation>Geschriebene LSN</translation>
    </message>
    <message>
        <source>Received LSN</source>
        <translation>Empfangene LSN</translation>
    </message>
    <message>
        <source>Replayed LSN</source>
        <translation>Angewandte LSN</translation>
    </message>
    <message>
        <source>Restarts at</source>
        <translation>Neustart um</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versionen</translation>
    </message>
    <message>
        <source>Up since</source>
        <translation>Läuft seit</translation>
    </message>
    <message>
        <source>Tags</source>
        <translation>Tags</translation>
    </message>
    <message>
        <source>none</source>
        <translation>keine</translation>
    </message>
    <message>
        <source>HAProxy is running</source>
        <translation>HAProxy läuft</translation>
    </message>
    <message>
        <source>Port %1</source>
        <translation>Port %1</translation>
    </message>
    <message>
        <source>SSH</source>
        <translation>SSH</translation>
    </message>
    <message>
        <source>System</source>
        <translation>System</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Uhr</translation>
    </message>
    <message>
        <source>%1 s relative to this computer</source>
        <translation>%1 s gegenüber diesem Rechner</translation>
    </message>
    <message>
        <source>Restart pending</source>
        <translation>Neustart steht aus</translation>
    </message>
    <message numerus="yes">
        <source>Restart pending for %n setting(s)</source>
        <translation>
            <numerusform>Neustart steht aus für %n Einstellung</numerusform>
            <numerusform>Neustart steht aus für %n Einstellungen</numerusform>
        </translation>
    </message>
    <message>
        <source>&amp;Restart %1…</source>
        <translation>%1 &amp;neu starten…</translation>
    </message>
    <message>
        <source>writes stop during the restart</source>
        <translation>Schreiben ruht, bis es zurück ist</translation>
    </message>
    <message>
        <source>this member only, no failover</source>
        <translation>nur dieses Mitglied, kein Failover</translation>
    </message>
    <message>
        <source>If %1 is promoted</source>
        <translation>Wenn %1 übernimmt</translation>
    </message>
    <message>
        <source>At least %1 of WAL is lost, based on the last sample of %2 (%3). Any later writes on %2 are unknown.</source>
        <translation>Mindestens %1 WAL gehen verloren, verglichen mit einer Messung von %2 (%3). Was %2 danach schrieb, ist unbekannt.</translation>
    </message>
    <message>
        <source>Data loss is unknown: no WAL position was recorded for the previous leader.</source>
        <translation>Was verloren ginge, ist unbekannt: vom letzten Leader liegt keine Messung vor.</translation>
    </message>
    <message>
        <source>Fail over to %1…</source>
        <translation>Failover auf %1…</translation>
    </message>
    <message>
        <source>If %1 fails now</source>
        <translation>Wenn %1 jetzt stirbt</translation>
    </message>
    <message>
        <source>eligible: %1</source>
        <translation>kann übernehmen: %1</translation>
    </message>
    <message>
        <source>not eligible: %1</source>
        <translation>kann nicht: %1</translation>
    </message>
    <message>
        <source>Replay lag</source>
        <translation>Rückstand</translation>
    </message>
    <message>
        <source>%1 (%2 not yet received)</source>
        <translation>%1, davon %2 nicht empfangen</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>Read pool</source>
        <translation>Leser</translation>
    </message>
    <message>
        <source>excluded: %1</source>
        <translation>keine, aus der Verteilung: %1</translation>
    </message>
    <message>
        <source>read/write, %1</source>
        <translation>lesen/schreiben, %1</translation>
    </message>
    <message>
        <source>read-only, %1</source>
        <translation>nur lesen, %1</translation>
    </message>
    <message>
        <source>in rotation</source>
        <translation>bekommt Leser</translation>
    </message>
    <message>
        <source>out of rotation: %1</source>
        <translation>keine Leser: %1</translation>
    </message>
    <message>
        <source>Replay delay</source>
        <translation>Verzögerung</translation>
    </message>
    <message>
        <source>F&amp;iles</source>
        <translation>Dateien</translation>
    </message>
    <message>
        <source>Show the configuration files on this host</source>
        <translation>Die Konfigurationsdateien auf diesem Host</translation>
    </message>
    <message>
        <source>Copy details</source>
        <translation>Diese Angaben kopieren</translation>
    </message>
    <message>
        <source>&amp;SSH terminal</source>
        <translation>&amp;SSH-Terminal</translation>
    </message>
    <message>
        <source>Old data directories, kept until you remove them: %1</source>
        <translation>Alte Kopien, die bleiben, bis Sie sie entfernen: %1</translation>
    </message>
    <message>
        <source>member</source>
        <translation>Mitglied</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ItemView</name>
    <message>
        <source>%1 hosts</source>
        <translation>%1 Hosts</translation>
    </message>
    <message>
        <source>&amp;Diff</source>
        <translation>Di&amp;ff</translation>
    </message>
    <message>
        <source>&amp;Side by side</source>
        <translation>Nebe&amp;neinander</translation>
    </message>
    <message>
        <source>&amp;Whole file</source>
        <translation>Ganze Da&amp;tei</translation>
    </message>
    <message>
        <source>Copy as text</source>
        <translation>Als Text kopieren</translation>
    </message>
    <message>
        <source>The file is too large to display: %1</source>
        <translation>Die Datei ist zu groß für die Anzeige: %1</translation>
    </message>
    <message>
        <source>Data loss: %1</source>
        <translation>Verloren: %1</translation>
    </message>
    <message>
        <source>Restarts: %1</source>
        <translation>Neustarts: %1</translation>
    </message>
    <message>
        <source>Full script</source>
        <translation>Skript</translation>
    </message>
    <message>
        <source>Show exactly what runs on the host, with secrets masked</source>
        <translation>Zeigt genau, was auf dem Host ausgeführt wird; Geheimnisse sind maskiert</translation>
    </message>
</context>
<context>
    <name>howdah::ui::LagChart</name>
    <message>
        <source>Replay lag, now %1, limit %2</source>
        <translation>Replay-Rückstand, jetzt %1, Grenze %2</translation>
    </message>
    <message>
        <source>Replay lag unknown</source>
        <translation>Replay-Rückstand unbekannt</translation>
    </message>
    <message>
        <source>no samples in the last 30 minutes</source>
        <translation>keine Messungen in den letzten 30 Minuten</translation>
    </message>
    <message>
        <source>shaded: no samples</source>
        <translation>grau: keine Messungen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::LaneText</name>
    <message>
        <source>step %1 of %2</source>
        <translation>Schritt %1 von %2</translation>
    </message>
    <message>
        <source>Waiting for %1</source>
        <translation>Wartet auf %1</translation>
    </message>
    <message>
        <source>Waiting</source>
        <translation>Wartet</translation>
    </message>
    <message>
        <source>next: %1</source>
        <translation>als Nächstes: %1</translation>
    </message>
    <message>
        <source>Failed: %1</source>
        <translation>Fehlgeschlagen: %1</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Nicht erreicht</translation>
    </message>
    <message>
        <source>Nothing to do</source>
        <translation>Nichts zu tun</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Fertig</translation>
    </message>
    <message>
        <source>Stopped at: %1</source>
        <translation>Angehalten in: %1</translation>
    </message>
    <message>
        <source>Blocked</source>
        <translation>Kann nicht weiter</translation>
    </message>
    <message numerus="yes">
        <source>%n steps were not run</source>
        <translation>
            <numerusform>%n Schritt lief nicht</numerusform>
            <numerusform>%n Schritte liefen nicht</numerusform>
        </translation>
    </message>
    <message>
        <source>Stopped</source>
        <translation>Angehalten</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %n steps</source>
        <translation>
            <numerusform>%1 von %n Schritt</numerusform>
            <numerusform>%1 von %n Schritten</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: %2, %3, %4</source>
        <translation>%1: %2, %3, %4</translation>
    </message>
    <message>
        <source>1 step was not run</source>
        <translation>1 Schritt lief nicht</translation>
    </message>
    <message>
        <source>%1 of 1 step</source>
        <translation>%1 von 1 Schritt</translation>
    </message>
</context>
<context>
    <name>howdah::ui::LaneView</name>
    <message>
        <source>Host</source>
        <translation>Host</translation>
    </message>
    <message>
        <source>Now</source>
        <translation>Jetzt</translation>
    </message>
    <message>
        <source>waiting</source>
        <translation>wartet</translation>
    </message>
    <message>
        <source>waiting for %1</source>
        <translation>wartet auf %1</translation>
    </message>
    <message>
        <source>Progress by host</source>
        <translation>Fortschritt der Hosts</translation>
    </message>
    <message>
        <source>etcd has quorum</source>
        <translation>etcd hat Quorum</translation>
    </message>
    <message>
        <source>leader up</source>
        <translation>Leader läuft</translation>
    </message>
</context>
<context>
    <name>howdah::ui::LeaderForm</name>
    <message>
        <source>First leader</source>
        <translation>Erster Leader</translation>
    </message>
    <message>
        <source>Never promote to leader (nofailover)</source>
        <translation>Nie zum Leader hochstufen (nofailover)</translation>
    </message>
    <message>
        <source>Choose the first leader</source>
        <translation>Ersten Leader wählen</translation>
    </message>
    <message>
        <source>Change nofailover</source>
        <translation>nofailover ändern</translation>
    </message>
</context>
<context>
    <name>howdah::ui::LeaderNews</name>
    <message>
        <source>%1 stopped responding at %2; %3 became the leader about %4 later.</source>
        <translation>%1 verstummte am %2; %3 übernahm etwa %4 später.</translation>
    </message>
    <message>
        <source>The leader changed from %2 to %1 at %3.</source>
        <translation>%1 übernahm von %2 am %3.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::LeaveFlow</name>
    <message>
        <source>The deployment is still running.</source>
        <translation>Das Deployment läuft noch.</translation>
    </message>
    <message>
        <source>If you quit, the running steps are stopped cleanly. You can resume later without repeating completed steps.</source>
        <translation>Begonnene Schritte werden auf den Hosts sauber beendet; Sie können später fortfahren: was getan ist, wird wiedergefunden.</translation>
    </message>
    <message>
        <source>Keep running</source>
        <translation>Weiterlaufen lassen</translation>
    </message>
    <message>
        <source>Stop and quit</source>
        <translation>Anhalten und beenden</translation>
    </message>
    <message>
        <source>%1 is still in progress.</source>
        <translation>%1 ist noch im Gange.</translation>
    </message>
    <message>
        <source>Keep open</source>
        <translation>Weiter zusehen</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Operation in progress</source>
        <translation>Noch bei der Arbeit</translation>
    </message>
    <message>
        <source>If you close the window, steps already started continue on the hosts and the rest are skipped. Repeat the operation to complete them. A restore is the exception: it continues until the cluster has a leader.</source>
        <translation>Was von einem Host verlangt wurde, läuft dort weiter. Noch nicht begonnene Schritte entfallen: Verlangen Sie dasselbe noch einmal, um damit fortzufahren. Nur eine Wiederherstellung läuft ohne ihr Fenster weiter, bis der Cluster einen Leader hat.</translation>
    </message>
    <message>
        <source>Automatic failover is paused until %1.</source>
        <translation>Der automatische Failover ist bis %1 angehalten.</translation>
    </message>
    <message>
        <source>Failover resumes automatically only while this window is open. Otherwise it stays paused until you resume it, and no replica is promoted if the leader fails.</source>
        <translation>Dieses Fenster würde ihn fortsetzen. Ohne es dauert die Pause, bis jemand sie beendet: Fällt der Leader aus, übernimmt niemand.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Leave paused</source>
        <translation>Pausiert lassen</translation>
    </message>
    <message>
        <source>Resume now</source>
        <translation>Jetzt fortsetzen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::Locator</name>
    <message>
        <source>Go to or run</source>
        <translation>Aufrufen, ausführen</translation>
    </message>
    <message>
        <source>Go to or run… (%1)</source>
        <translation>Aufrufen… (%1)</translation>
    </message>
    <message>
        <source>No matches.</source>
        <translation>Nichts heißt so.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::LockedCard</name>
    <message>
        <source>%1 is open in another window.</source>
        <translation>%1 ist in einem anderen Fenster geöffnet.</translation>
    </message>
    <message>
        <source>Opened by %1 (process %3), last seen at %2. If both windows save, the last save overwrites the other’s changes.</source>
        <translation>%1 hat es geöffnet, zuletzt bekannt um %2 (Prozess %3). Wer zuletzt speichert, gewinnt; die Änderungen des anderen gehen verloren.</translation>
    </message>
    <message>
        <source>Open read-only</source>
        <translation>Nur lesend öffnen</translation>
    </message>
    <message>
        <source>Continue anyway</source>
        <translation>Trotzdem weiter</translation>
    </message>
</context>
<context>
    <name>howdah::ui::LogArea</name>
    <message>
        <source>Only &amp;warnings and errors</source>
        <translation>Nur Warnungen und Fehler</translation>
    </message>
    <message>
        <source>Tabs</source>
        <translation>Reiter</translation>
    </message>
    <message>
        <source>Merged by time</source>
        <translation>Nach Zeit gemischt</translation>
    </message>
    <message>
        <source>Find in logs</source>
        <translation>In Logs suchen</translation>
    </message>
    <message>
        <source>Find in all logs</source>
        <translation>In allen Logs suchen</translation>
    </message>
    <message>
        <source>Find: Ctrl+F, next: F3, previous: Shift+F3</source>
        <translation>Strg+F; F3 und Umschalt+F3 suchen weiter</translation>
    </message>
    <message>
        <source>Save lo&amp;gs…</source>
        <translation>Lo&amp;gs speichern…</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Hosts</translation>
    </message>
    <message>
        <source>Logs of all hosts, merged by time</source>
        <translation>Logs aller Hosts, nach Zeit gemischt</translation>
    </message>
    <message>
        <source>not found</source>
        <translation>nicht gefunden</translation>
    </message>
    <message>
        <source>Save logs</source>
        <translation>Logs speichern</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>Text (*.txt)</translation>
    </message>
    <message>
        <source>saved</source>
        <translation>gespeichert</translation>
    </message>
    <message>
        <source>not saved: %1</source>
        <translation>nicht gespeichert: %1</translation>
    </message>
    <message>
        <source>saving…</source>
        <translation>speichert…</translation>
    </message>
    <message>
        <source>Wrap lines</source>
        <translation>Umbruch</translation>
    </message>
    <message>
        <source>Grid</source>
        <translation>Raster</translation>
    </message>
    <message>
        <source>%1 (failed)</source>
        <translation>%1 (fehlgeschlagen)</translation>
    </message>
    <message>
        <source>The window is too small to show all logs with 80 columns each</source>
        <translation>Das Fenster ist zu klein, um alle Logs mit je 80 Spalten anzuzeigen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::LogLines</name>
    <message>
        <source>%1 failed after %2</source>
        <translation>%1 nach %2 fehlgeschlagen</translation>
    </message>
    <message>
        <source>%1 stopped after %2</source>
        <translation>%1 nach %2 angehalten</translation>
    </message>
    <message>
        <source>%1 skipped: it depends on “%2”</source>
        <translation>%1 läuft nicht: braucht „%2“</translation>
    </message>
</context>
<context>
    <name>howdah::ui::LogView</name>
    <message>
        <source>Follow new output (End)</source>
        <translation>Der neuesten Zeile folgen (Ende)</translation>
    </message>
    <message>
        <source>Follow new output</source>
        <translation>Der neuesten Zeile folgen</translation>
    </message>
    <message>
        <source>Log</source>
        <translation>Log</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Select all</source>
        <translation>Alles auswählen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::LogsTab</name>
    <message>
        <source>Ear&amp;lier</source>
        <translation>F&amp;rüher</translation>
    </message>
    <message>
        <source>systemd journal</source>
        <translation>Journal</translation>
    </message>
    <message>
        <source>All hosts</source>
        <translation>Alle Hosts</translation>
    </message>
    <message>
        <source>All services</source>
        <translation>Alle Dienste</translation>
    </message>
    <message>
        <source>now, or 14:05, or 2026-05-01 14:05</source>
        <translation>jetzt, 14:05 oder 1.5.2026 14:05</translation>
    </message>
    <message>
        <source>H&amp;ost</source>
        <translation>H&amp;ost</translation>
    </message>
    <message>
        <source>&amp;Service</source>
        <translation>Die&amp;nst</translation>
    </message>
    <message>
        <source>Un&amp;til</source>
        <translation>B&amp;is</translation>
    </message>
    <message>
        <source>Find in log</source>
        <translation>Im Protokoll suchen</translation>
    </message>
    <message>
        <source>Only &amp;warnings and errors</source>
        <translation>Nur &amp;Warnungen und Fehler</translation>
    </message>
    <message>
        <source>now</source>
        <translation>jetzt</translation>
    </message>
    <message>
        <source>Invalid time “%1”. Examples: %2</source>
        <translation>„%1“ ist kein Zeitpunkt: Schreiben Sie %2</translation>
    </message>
    <message>
        <source>Log entries from %1 are missing. %2</source>
        <translation>Zeilen von %1 fehlen. %2</translation>
    </message>
    <message>
        <source>waiting for %1</source>
        <translation>wartet auf %1</translation>
    </message>
    <message>
        <source>until %1</source>
        <translation>bis %1</translation>
    </message>
    <message>
        <source>following</source>
        <translation>folgt</translation>
    </message>
    <message>
        <source>lines: %L1</source>
        <translation>Zeilen: %L1</translation>
    </message>
    <message>
        <source>entries before %1 are incomplete</source>
        <translation>vor %1 nicht alle</translation>
    </message>
    <message>
        <source>Earlier entries from this host were not loaded</source>
        <translation>Frühere Zeilen dieses Hosts wurden nicht gelesen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::MainMenu</name>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>&amp;Edit</source>
        <translation>&amp;Bearbeiten</translation>
    </message>
    <message>
        <source>&amp;View</source>
        <translation>&amp;Ansicht</translation>
    </message>
    <message>
        <source>&amp;Help</source>
        <translation>&amp;Hilfe</translation>
    </message>
    <message>
        <source>&amp;New cluster</source>
        <translation>&amp;Neuer Cluster</translation>
    </message>
    <message>
        <source>&amp;Open…</source>
        <translation>Ö&amp;ffnen…</translation>
    </message>
    <message>
        <source>Open &amp;recent</source>
        <translation>&amp;Zuletzt geöffnet</translation>
    </message>
    <message>
        <source>&amp;Save</source>
        <translation>&amp;Speichern</translation>
    </message>
    <message>
        <source>Save &amp;as…</source>
        <translation>Speichern &amp;unter…</translation>
    </message>
    <message>
        <source>&amp;Close project</source>
        <translation>Projekt s&amp;chließen</translation>
    </message>
    <message>
        <source>&amp;Quit</source>
        <translation>&amp;Beenden</translation>
    </message>
    <message>
        <source>&amp;Undo</source>
        <translation>&amp;Rückgängig</translation>
    </message>
    <message>
        <source>&amp;Redo</source>
        <translation>Wieder&amp;holen</translation>
    </message>
    <message>
        <source>&amp;Go to or run…</source>
        <translation>&amp;Aufrufen, ausführen…</translation>
    </message>
    <message>
        <source>&amp;Set up</source>
        <translation>&amp;Einrichten</translation>
    </message>
    <message>
        <source>&amp;Monitor</source>
        <translation>&amp;Monitor</translation>
    </message>
    <message>
        <source>Ne&amp;xt pane</source>
        <translation>&amp;Nächster Bereich</translation>
    </message>
    <message>
        <source>&amp;Previous pane</source>
        <translation>&amp;Voriger Bereich</translation>
    </message>
    <message>
        <source>&amp;Cluster</source>
        <translation>&amp;Cluster</translation>
    </message>
    <message>
        <source>&amp;Member</source>
        <translation>&amp;Mitglied</translation>
    </message>
    <message>
        <source>&amp;Backups</source>
        <translation>Back&amp;ups</translation>
    </message>
    <message>
        <source>&amp;Repository, schedule and retention</source>
        <translation>&amp;Repository, Zeitplan und Aufbewahrung</translation>
    </message>
    <message>
        <source>in the manual</source>
        <translation>im Handbuch</translation>
    </message>
    <message>
        <source>Se&amp;ttings…</source>
        <translation>Einste&amp;llungen …</translation>
    </message>
    <message>
        <source>&amp;Import an inventory or patroni.yml…</source>
        <translation>Inventory oder patroni.yml &amp;importieren…</translation>
    </message>
    <message>
        <source>Update pac&amp;kages…</source>
        <translation>Pake&amp;te aktualisieren…</translation>
    </message>
    <message>
        <source>All &amp;clusters</source>
        <translation>Alle &amp;Cluster</translation>
    </message>
    <message>
        <source>Undone: %1</source>
        <translation>Zurückgenommen: %1</translation>
    </message>
    <message>
        <source>Redone: %1</source>
        <translation>Wiederhergestellt: %1</translation>
    </message>
    <message>
        <source>Rotate pass&amp;words…</source>
        <translation>Passwörte&amp;r wechseln…</translation>
    </message>
    <message>
        <source>Re&amp;new certificates…</source>
        <translation>Zertifikate er&amp;neuern…</translation>
    </message>
    <message>
        <source>Rotate the C&amp;A…</source>
        <translation>&amp;CA wechseln…</translation>
    </message>
    <message>
        <source>Undo adoption of existin&amp;g servers…</source>
        <translation>Übern&amp;ommene Server zurückgeben…</translation>
    </message>
    <message>
        <source>TLS is not enabled for this cluster</source>
        <translation>Der Cluster läuft ohne TLS</translation>
    </message>
</context>
<context>
    <name>howdah::ui::MainWindow</name>
    <message>
        <source>Set up</source>
        <translation>Einrichten</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>%1 gespeichert</translation>
    </message>
    <message>
        <source>Check finished in %3: %1 of %2 hosts responded</source>
        <translation>Prüfung fertig: %1 von %2 Hosts in %3</translation>
    </message>
    <message numerus="yes">
        <source>Compared with %n host(s)</source>
        <translation>
            <numerusform>Mit %n Host verglichen</numerusform>
            <numerusform>Mit %n Hosts verglichen</numerusform>
        </translation>
    </message>
    <message>
        <source>Deployment</source>
        <translation>Rollout</translation>
    </message>
    <message>
        <source>Howdah</source>
        <translation>Howdah</translation>
    </message>
    <message>
        <source>no file yet</source>
        <translation>noch keine Datei</translation>
    </message>
    <message>
        <source>unsaved changes</source>
        <translation>geändert, ungespeichert</translation>
    </message>
    <message>
        <source>saved, no changes</source>
        <translation>gespeichert, unverändert</translation>
    </message>
    <message>
        <source>nothing to save yet</source>
        <translation>noch nichts zu speichern</translation>
    </message>
    <message>
        <source>Secrets: %1</source>
        <translation>Geheimnisse: %1</translation>
    </message>
    <message>
        <source>unreachable</source>
        <translation>nicht erreicht</translation>
    </message>
    <message>
        <source>reading or writing</source>
        <translation>liest oder schreibt</translation>
    </message>
    <message>
        <source>never in the project file</source>
        <translation>nie in der Projektdatei</translation>
    </message>
    <message>
        <source>Secrets: encrypted file</source>
        <translation>Geheimnisse: versiegelte Datei</translation>
    </message>
    <message>
        <source>Secrets</source>
        <translation>Geheimnisse</translation>
    </message>
    <message>
        <source>Monitor</source>
        <translation>Monitor</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Backups</translation>
    </message>
    <message>
        <source>project</source>
        <translation>Projekt</translation>
    </message>
    <message>
        <source>passphrase required</source>
        <translation>wartet auf die Passphrase</translation>
    </message>
    <message>
        <source>In progress: %1</source>
        <translation>Läuft: %1</translation>
    </message>
    <message>
        <source>%1; not monitored</source>
        <translation>%1; nicht überwacht</translation>
    </message>
</context>
<context>
    <name>howdah::ui::MemberCard</name>
    <message>
        <source>%1 · timeline %2</source>
        <translation>%1 · Timeline %2</translation>
    </message>
    <message>
        <source>%1 · lag %2</source>
        <translation>%1 · Rückstand %2</translation>
    </message>
    <message>
        <source>%1 · restart pending</source>
        <translation>%1 · Neustart steht aus</translation>
    </message>
    <message>
        <source>LSN </source>
        <translation>LSN </translation>
    </message>
    <message>
        <source>%1 %2 %</source>
        <translation>%1 %2 %</translation>
    </message>
    <message>
        <source>restart pending</source>
        <translation>Neustart steht aus</translation>
    </message>
    <message>
        <source>restarts at %1</source>
        <translation>Neustart um %1</translation>
    </message>
    <message numerus="yes">
        <source>%n session(s)</source>
        <translation>
            <numerusform>%n Sitzung</numerusform>
            <numerusform>%n Sitzungen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>howdah::ui::MembersModel</name>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>yes</source>
        <translation>ja</translation>
    </message>
    <message>
        <source>restart pending</source>
        <translation>Neustart steht aus</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>um %1</translation>
    </message>
    <message>
        <source>Load balancer</source>
        <translation>Load-Balancer</translation>
    </message>
    <message>
        <source>etcd</source>
        <translation>etcd</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Mitglied</translation>
    </message>
    <message>
        <source>Role</source>
        <translation>Rolle</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Timeline</source>
        <translation>Timeline</translation>
    </message>
    <message>
        <source>Replay lag</source>
        <translation>Replay-Rückstand</translation>
    </message>
    <message>
        <source>Sample</source>
        <translation>Messung</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Neustart</translation>
    </message>
    <message>
        <source>Address</source>
        <translation>Adresse</translation>
    </message>
    <message>
        <source>out: %1</source>
        <translation>aus: %1</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>Read pool</source>
        <translation>Leser</translation>
    </message>
</context>
<context>
    <name>howdah::ui::MembersTable</name>
    <message>
        <source>Cluster members</source>
        <translation>Mitglieder des Clusters</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ModeBar</name>
    <message>
        <source>Project</source>
        <translation>Projekt</translation>
    </message>
    <message>
        <source>Modes</source>
        <translation>Modi</translation>
    </message>
    <message>
        <source>Read-only mode blocks deployments and all operations that change a host.</source>
        <translation>Ist „Nur lesend“ an, wird auf keinem Host etwas geändert: kein Rollout, keine Operation.</translation>
    </message>
    <message>
        <source>Read-only: on</source>
        <translation>Nur lesend: an</translation>
    </message>
    <message>
        <source>Read-only: off</source>
        <translation>Nur lesend: aus</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Produktion</translation>
    </message>
</context>
<context>
    <name>howdah::ui::MomentField</name>
    <message>
        <source>Enter a time such as 2026-05-01 14:05:30. Append +02:00 or UTC if it is not local time.</source>
        <translation>Schreiben Sie einen Zeitpunkt als 2026-05-01 14:05:30, mit +02:00 oder UTC, wenn es nicht die Zeit dieses Rechners ist.</translation>
    </message>
    <message>
        <source>%1, %2 ago</source>
        <translation>%1, vor %2</translation>
    </message>
    <message>
        <source>%1, in %2</source>
        <translation>%1, in %2</translation>
    </message>
</context>
<context>
    <name>howdah::ui::MonitorActions</name>
    <message>
        <source>Failover…</source>
        <translation>Failover…</translation>
    </message>
    <message>
        <source>Reinitialize…</source>
        <translation>Neu aufbauen…</translation>
    </message>
    <message>
        <source>Cluster</source>
        <translation>Cluster</translation>
    </message>
    <message>
        <source>Member</source>
        <translation>Mitglied</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Backups</translation>
    </message>
    <message>
        <source>Member %1</source>
        <translation>Mitglied %1</translation>
    </message>
    <message>
        <source>Read-only mode is on</source>
        <translation>„Nur lesend“ ist an</translation>
    </message>
    <message>
        <source>The hosts have not responded yet</source>
        <translation>Die Hosts haben noch nicht geantwortet</translation>
    </message>
    <message>
        <source>No host is responding</source>
        <translation>Kein Host antwortet</translation>
    </message>
    <message>
        <source>Select a database host first</source>
        <translation>Zuerst einen Datenbank-Host wählen</translation>
    </message>
    <message>
        <source>%1 is unreachable</source>
        <translation>%1 wird nicht erreicht</translation>
    </message>
    <message>
        <source>Back up %1 now</source>
        <translation>%1 jetzt sichern</translation>
    </message>
    <message>
        <source>No backup repository is configured</source>
        <translation>Es gibt kein Backup-Repository</translation>
    </message>
    <message>
        <source>Cannot back up: the cluster has no leader</source>
        <translation>Es gibt keinen Leader zum Sichern</translation>
    </message>
    <message>
        <source>&amp;Resume failover</source>
        <translation>Automatischen Failover &amp;fortsetzen</translation>
    </message>
    <message>
        <source>&amp;Reload</source>
        <translation>Neu &amp;laden</translation>
    </message>
    <message>
        <source>&amp;Restart</source>
        <translation>&amp;Neu starten</translation>
    </message>
    <message>
        <source>Change Patroni’s dynamic configuration</source>
        <translation>Patronis dynamische Konfiguration ändern</translation>
    </message>
    <message>
        <source>Could not read the configuration from any member</source>
        <translation>Kein Mitglied nennt die Konfiguration</translation>
    </message>
    <message>
        <source>Cancel &amp;switchover</source>
        <translation>&amp;Switchover absagen</translation>
    </message>
    <message>
        <source>&amp;Switchover…</source>
        <translation>&amp;Switchover…</translation>
    </message>
    <message>
        <source>&amp;Pause…</source>
        <translation>&amp;Pausieren…</translation>
    </message>
    <message>
        <source>&amp;Cancel switchover…</source>
        <translation>Switchover &amp;absagen…</translation>
    </message>
    <message>
        <source>&amp;Edit configuration…</source>
        <translation>&amp;Konfiguration…</translation>
    </message>
    <message>
        <source>&amp;Restart…</source>
        <translation>&amp;Neu starten…</translation>
    </message>
    <message>
        <source>Re&amp;load…</source>
        <translation>Neu &amp;laden…</translation>
    </message>
    <message>
        <source>&amp;Back up now…</source>
        <translation>&amp;Backup jetzt…</translation>
    </message>
    <message>
        <source>Lo&amp;gs</source>
        <translation>Lo&amp;gs</translation>
    </message>
    <message>
        <source>Copy host in&amp;fo</source>
        <translation>&amp;Fakten kopieren</translation>
    </message>
    <message>
        <source>Open Monitor first to load the cluster status</source>
        <translation>Zuerst Monitor öffnen: er fragt die Hosts, wie es ihnen geht</translation>
    </message>
    <message>
        <source>&amp;Resume…</source>
        <translation>&amp;Fortsetzen…</translation>
    </message>
    <message>
        <source>Select a host first</source>
        <translation>Zuerst einen Host wählen</translation>
    </message>
    <message>
        <source>Cancel rest&amp;art…</source>
        <translation>Neustart &amp;absagen…</translation>
    </message>
    <message>
        <source>&amp;Drift…</source>
        <translation>Ab&amp;weichung…</translation>
    </message>
    <message>
        <source>Show configuration drift between the cluster and the project</source>
        <translation>Wo der Cluster vom Projekt abweicht</translation>
    </message>
    <message>
        <source>SSH &amp;terminal</source>
        <translation>SSH-&amp;Terminal</translation>
    </message>
    <message>
        <source>Resuming automatic failover: %1</source>
        <translation>Automatischen Failover fortsetzen: %1</translation>
    </message>
    <message>
        <source>Cancel &amp;restart</source>
        <translation>&amp;Neustart absagen</translation>
    </message>
    <message>
        <source>SSH terminal</source>
        <translation>SSH-Terminal</translation>
    </message>
    <message>
        <source>No terminal emulator was found on this computer.</source>
        <translation>Auf diesem Rechner wurde kein Terminalprogramm gefunden.</translation>
    </message>
    <message>
        <source>To connect to %1, run:
%2</source>
        <translation>So ist %1 erreichbar:
%2</translation>
    </message>
    <message>
        <source>Cop&amp;y command</source>
        <translation>Befehl &amp;kopieren</translation>
    </message>
    <message>
        <source>Reco&amp;ver…</source>
        <translation>Wieder&amp;anlauf…</translation>
    </message>
    <message>
        <source>Inspect all hosts and recover the cluster after a power failure or loss of etcd quorum</source>
        <translation>Nach einem Stromausfall oder dem Verlust des etcd-Quorums: was jeder Host noch hat, und was den Cluster zurückbringt</translation>
    </message>
    <message>
        <source>Start or stop ser&amp;vices…</source>
        <translation>&amp;Dienste starten oder anhalten…</translation>
    </message>
    <message>
        <source>Start or stop services on %1</source>
        <translation>Starten oder anhalten, was auf %1 läuft</translation>
    </message>
    <message>
        <source>C&amp;onfiguration files</source>
        <translation>K&amp;onfigurationsdateien</translation>
    </message>
    <message>
        <source>Point-in-time recovery (PITR) of %1, in place or to a separate directory</source>
        <translation>%1 auf einen Zeitpunkt zurücksetzen, oder eine Kopie von diesem Stand anlegen</translation>
    </message>
    <message>
        <source>The cluster has no leader. Use Cluster &gt; Recover… first</source>
        <translation>Es gibt keinen Leader: zuerst den Cluster wieder anfahren</translation>
    </message>
    <message>
        <source>Poin&amp;t-in-time recovery…</source>
        <translation>&amp;Wiederherstellen…</translation>
    </message>
    <message>
        <source>Connec&amp;t…</source>
        <translation>Verb&amp;inden …</translation>
    </message>
    <message>
        <source>Show connection strings for applications</source>
        <translation>Was eine Anwendung braucht, um hineinzukommen</translation>
    </message>
    <message>
        <source>Activit&amp;y</source>
        <translation>Aktivit&amp;ät</translation>
    </message>
    <message>
        <source>Show sessions, running queries and blocking locks</source>
        <translation>Was die Sitzungen tun, und wer wen blockiert</translation>
    </message>
    <message>
        <source>Open ps&amp;ql</source>
        <translation>ps&amp;ql öffnen</translation>
    </message>
    <message>
        <source>C&amp;harts</source>
        <translation>Dia&amp;gramme</translation>
    </message>
    <message>
        <source>&amp;Logs of all hosts</source>
        <translation>&amp;Logs aller Hosts</translation>
    </message>
    <message>
        <source>A&amp;udit report…</source>
        <translation>&amp;Bericht für Audits…</translation>
    </message>
    <message>
        <source>Add repl&amp;ica…</source>
        <translation>Replika &amp;hinzufügen…</translation>
    </message>
    <message>
        <source>Replace h&amp;ost…</source>
        <translation>Host &amp;ersetzen…</translation>
    </message>
    <message>
        <source>Add a PostgreSQL host to the cluster</source>
        <translation>Dem Cluster einen PostgreSQL-Host hinzufügen</translation>
    </message>
    <message>
        <source>Move the roles of a host to a new host</source>
        <translation>Die Rollen eines Hosts auf einen neuen Host übertragen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::MonitorBanner</name>
    <message>
        <source>Res&amp;ume failover…</source>
        <translation>Automatischen Failover &amp;fortsetzen…</translation>
    </message>
    <message>
        <source>Healthy</source>
        <translation>Gesund</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>Fragt…</translation>
    </message>
    <message>
        <source>Unreachable</source>
        <translation>Nicht erreicht</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>Kein Leader</translation>
    </message>
    <message numerus="yes">
        <source>%n problem(s)</source>
        <translation>
            <numerusform>%n Problem</numerusform>
            <numerusform>%n Probleme</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>%n warning(s)</source>
        <translation>
            <numerusform>%n Warnung</numerusform>
            <numerusform>%n Warnungen</numerusform>
        </translation>
    </message>
    <message>
        <source>Waiting for the hosts to respond.</source>
        <translation>Wartet auf die ersten Antworten der Hosts.</translation>
    </message>
    <message>
        <source>All members are running and all hosts are reachable.</source>
        <translation>Jedes Mitglied läuft, und jeder Host antwortet.</translation>
    </message>
    <message>
        <source>Automatic failover resumes at %1.</source>
        <translation>Geht um %1 weiter.</translation>
    </message>
    <message>
        <source>Automatic failover was due to resume at %1, but Monitor was not open at that time.</source>
        <translation>Die Pause sollte um %1 enden, und kein Fenster hat den Cluster da beobachtet.</translation>
    </message>
    <message>
        <source>Not deployed yet</source>
        <translation>Noch nicht ausgerollt</translation>
    </message>
    <message>
        <source>Go to Review</source>
        <translation>Zu „Prüfen“</translation>
    </message>
</context>
<context>
    <name>howdah::ui::MonitorFindings</name>
    <message>
        <source>%1 is not responding: %2.</source>
        <translation>%1 antwortet nicht: %2.</translation>
    </message>
    <message>
        <source>Patroni on %1 is not responding.</source>
        <translation>Patroni auf %1 antwortet nicht.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::MonitorPage</name>
    <message>
        <source>Monitor</source>
        <translation>Monitor</translation>
    </message>
    <message>
        <source>&amp;Graph</source>
        <translation>&amp;Graph</translation>
    </message>
    <message>
        <source>&amp;Details</source>
        <translation>Deta&amp;ils</translation>
    </message>
    <message>
        <source>%1 of %2 hosts responding</source>
        <translation>%1 von %2 Hosts antworten</translation>
    </message>
    <message>
        <source>Alerts and events</source>
        <translation>Alarme und Ereignisse</translation>
    </message>
    <message>
        <source>More actions</source>
        <translation>Weitere Aktionen</translation>
    </message>
    <message>
        <source>&amp;Table</source>
        <translation>&amp;Tabelle</translation>
    </message>
    <message>
        <source>not monitored since %1</source>
        <translation>nicht überwacht seit %1</translation>
    </message>
</context>
<context>
    <name>howdah::ui::MonitorTabs</name>
    <message>
        <source>Monitor tabs</source>
        <translation>Monitor-Reiter</translation>
    </message>
    <message>
        <source>Overview</source>
        <translation>Übersicht</translation>
    </message>
    <message>
        <source>Charts</source>
        <translation>Diagramme</translation>
    </message>
    <message>
        <source>Activity</source>
        <translation>Aktivität</translation>
    </message>
    <message>
        <source>Logs</source>
        <translation>Logs</translation>
    </message>
</context>
<context>
    <name>howdah::ui::MountModel</name>
    <message>
        <source>data</source>
        <translation>Daten</translation>
    </message>
    <message>
        <source>backups</source>
        <translation>Backups</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>%1 on %2: %3, %4, %5</source>
        <translation>%1 auf %2: %3, %4, %5</translation>
    </message>
    <message>
        <source>Change a mount point</source>
        <translation>Einhängepunkt ändern</translation>
    </message>
    <message>
        <source>Choose a device</source>
        <translation>Gerät wählen</translation>
    </message>
    <message>
        <source>Mount point</source>
        <translation>Einhängepunkt</translation>
    </message>
    <message>
        <source>Add a mount point</source>
        <translation>Einhängepunkt hinzufügen</translation>
    </message>
    <message>
        <source>Remove a mount point</source>
        <translation>Einhängepunkt entfernen</translation>
    </message>
    <message>
        <source>other use</source>
        <translation>für andere Zwecke</translation>
    </message>
</context>
<context>
    <name>howdah::ui::MountTable</name>
    <message>
        <source>Mount points</source>
        <translation>Einhängepunkte</translation>
    </message>
    <message>
        <source>Devices for the mount points, by host</source>
        <translation>Geräte für die Einhängepunkte, je Host</translation>
    </message>
</context>
<context>
    <name>howdah::ui::NetworkPage</name>
    <message>
        <source>Read/write (leader)</source>
        <translation>Lesen und Schreiben, auf dem Leader</translation>
    </message>
    <message>
        <source>Read-only (replicas)</source>
        <translation>Nur Lesen, auf den Replikas</translation>
    </message>
    <message>
        <source>If etcd members fail</source>
        <translation>Wenn etcd-Mitglieder ausfallen</translation>
    </message>
    <message>
        <source>No leader can be elected without etcd.</source>
        <translation>Ohne etcd kann niemand Leader sein.</translation>
    </message>
    <message>
        <source>If the only etcd member fails, the cluster has no leader and becomes read-only.</source>
        <translation>Das eine Mitglied wird gebraucht: ohne es gibt es keinen Leader, und die Datenbanken werden schreibgeschützt.</translation>
    </message>
    <message>
        <source>Quorum requires %1 of %2 etcd members. Without quorum, the cluster has no leader and is read-only once ttl expires.</source>
        <translation>%1 von %2 werden gebraucht. Mit weniger gibt es keinen Leader: nach ttl werden die Datenbanken schreibgeschützt.</translation>
    </message>
    <message>
        <source>If a load balancer fails</source>
        <translation>Wenn ein Load-Balancer ausfällt</translation>
    </message>
    <message>
        <source>No load balancer</source>
        <translation>Kein Load-Balancer</translation>
    </message>
    <message>
        <source>Clients must list all members and set target_session_attrs, which old drivers lack.</source>
        <translation>Clients brauchen die Adressen aller Mitglieder und target_session_attrs; alte Treiber kennen es nicht.</translation>
    </message>
    <message>
        <source>Clients that list all load balancers try the next one. Others need a virtual IP, which Howdah does not set up.</source>
        <translation>Clients, die alle nennen, nehmen den nächsten; andere brauchen eine wandernde Adresse, die Howdah nicht einrichtet.</translation>
    </message>
    <message>
        <source>Allowed clients</source>
        <translation>Wer Zugang hat</translation>
    </message>
    <message>
        <source>Only the cluster’s hosts can connect. Add client networks on the PostgreSQL page.</source>
        <translation>Nur die Hosts des Clusters: auf der Seite „PostgreSQL“ ist kein Client-Netz genannt.</translation>
    </message>
    <message>
        <source>Clients in %1 can connect with a password.</source>
        <translation>Clients aus %1, mit Passwort.</translation>
    </message>
    <message>
        <source>Firewalls</source>
        <translation>Firewalls</translation>
    </message>
    <message>
        <source>Network</source>
        <translation>Netzwerk</translation>
    </message>
    <message>
        <source>What this means</source>
        <translation>Was das bedeutet</translation>
    </message>
    <message>
        <source>Ports</source>
        <translation>Ports</translation>
    </message>
    <message>
        <source>Ports of the cluster</source>
        <translation>Ports des Clusters</translation>
    </message>
    <message>
        <source>etcd members</source>
        <translation>etcd-Mitglieder</translation>
    </message>
    <message>
        <source>Load balancers</source>
        <translation>Load-Balancer</translation>
    </message>
    <message>
        <source>&amp;Address</source>
        <translation>Ad&amp;resse</translation>
    </message>
    <message>
        <source>Change the statistics page address</source>
        <translation>Adresse der Statistikseite ändern</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>Benu&amp;tzer</translation>
    </message>
    <message>
        <source>If a user is set, Howdah generates a password (see the PostgreSQL page). Otherwise no login is required.</source>
        <translation>Leer: ohne Passwort. Für einen Benutzer erzeugt Howdah eines; es steht auf der Seite „PostgreSQL“.</translation>
    </message>
    <message>
        <source>Change the statistics page user</source>
        <translation>Benutzer der Statistikseite ändern</translation>
    </message>
    <message>
        <source>How clients connect</source>
        <translation>Wie sich Clients verbinden</translation>
    </message>
    <message>
        <source>Add a PostgreSQL host first.</source>
        <translation>Sobald es einen PostgreSQL-Host gibt.</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Copy: %1</source>
        <translation>Kopieren: %1</translation>
    </message>
    <message>
        <source>TLS</source>
        <translation>TLS</translation>
    </message>
    <message>
        <source>Connections</source>
        <translation>Verbindungen</translation>
    </message>
    <message>
        <source>Covers etcd, Patroni, replication and clients, using a generated CA. Cannot be enabled on a cluster deployed without TLS.</source>
        <translation>etcd, Patroni, Replikation und Clients, mit einer CA, die Howdah für diesen Cluster anlegt. Ein Cluster, der ohne TLS läuft, bleibt so.</translation>
    </message>
    <message>
        <source>Change encryption</source>
        <translation>Verschlüsselung ändern</translation>
    </message>
    <message>
        <source>Also allow clients &amp;without TLS</source>
        <translation>Clients dürfen auch &amp;ohne TLS kommen</translation>
    </message>
    <message>
        <source>Old clients</source>
        <translation>Alte Clients</translation>
    </message>
    <message>
        <source>For drivers without TLS. Members always use TLS.</source>
        <translation>Für Treiber, die kein TLS können. Mitglieder verwenden es immer.</translation>
    </message>
    <message>
        <source>Change client encryption</source>
        <translation>Verschlüsselung der Clients ändern</translation>
    </message>
    <message>
        <source>Other names that clients connect to. They are added to the certificates.</source>
        <translation>Unter denen Clients kommen, neben denen der Hosts: Sie stehen in den Zertifikaten.</translation>
    </message>
    <message>
        <source>Change the names in the certificates</source>
        <translation>Namen in den Zertifikaten ändern</translation>
    </message>
    <message>
        <source>Open the required ports</source>
        <translation>Einlassen, wer hinein muss</translation>
    </message>
    <message>
        <source>Leave unchanged</source>
        <translation>Lassen, wie sie sind</translation>
    </message>
    <message>
        <source>If ufw, firewalld or nftables is active, adds rules that allow only the hosts and client networks. Never enables or disables a firewall or changes other rules.</source>
        <translation>Wo ufw, firewalld oder nftables aktiv ist: eigene Regeln des Clusters, nur für die Hosts und die Netze der Clients. Keine Firewall wird ein- oder ausgeschaltet, keine andere Regel geändert.</translation>
    </message>
    <message>
        <source>Change firewall handling</source>
        <translation>Umgang mit Firewalls ändern</translation>
    </message>
    <message>
        <source>Encr&amp;ypt everything</source>
        <translation>Alles &amp;verschlüsseln</translation>
    </message>
    <message>
        <source>Ex&amp;tra names</source>
        <translation>Weitere &amp;Namen</translation>
    </message>
    <message>
        <source>Firewa&amp;lls</source>
        <translation>Firewa&amp;lls</translation>
    </message>
    <message>
        <source>Port: %1</source>
        <translation>Port: %1</translation>
    </message>
    <message>
        <source>PostgreSQL keeps running, but only direct connections from the client networks work. For redundancy, add a second load balancer and list both in connection strings.</source>
        <translation>Die Datenbanken laufen weiter, aber es erreicht sie nur, wer sich aus einem Client-Netz direkt mit einem Mitglied verbindet. Ein zweiter Load-Balancer stünde in den Verbindungszeichenketten daneben.</translation>
    </message>
    <message>
        <source>all hosts use the same ports; click a port to change it</source>
        <translation>auf allen Hosts gleich; zum Ändern die Zahl anklicken</translation>
    </message>
    <message>
        <source>Host roles</source>
        <translation>Host-Rollen</translation>
    </message>
    <message>
        <source>HAProxy statistics</source>
        <translation>HAProxy-Statistik</translation>
    </message>
    <message>
        <source>127.0.0.1 requires an SSH tunnel; * means all addresses. The page and its password are sent without TLS.</source>
        <translation>127.0.0.1 erfordert einen SSH-Tunnel; * bedeutet alle Adressen. Die Seite und ihr Passwort werden ohne TLS übertragen.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::NewHostDialog</name>
    <message>
        <source>unreachable</source>
        <translation>nicht erreichbar</translation>
    </message>
    <message>
        <source>C&amp;heck host</source>
        <translation>&amp;Host prüfen</translation>
    </message>
    <message>
        <source>&amp;Switchover…</source>
        <translation>&amp;Switchover…</translation>
    </message>
    <message>
        <source>&amp;Review changes</source>
        <translation>Änderungen &amp;prüfen</translation>
    </message>
    <message>
        <source>Add replica</source>
        <translation>Replika hinzufügen</translation>
    </message>
    <message>
        <source>Replace host</source>
        <translation>Host ersetzen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>No host is changed until you deploy.</source>
        <translation>Erst das Ausrollen ändert die Hosts.</translation>
    </message>
    <message>
        <source>Host to re&amp;place</source>
        <translation>Zu &amp;ersetzender Host</translation>
    </message>
    <message>
        <source>&amp;Name</source>
        <translation>&amp;Name</translation>
    </message>
    <message>
        <source>&amp;New name</source>
        <translation>&amp;Neuer Name</translation>
    </message>
    <message>
        <source>SSH &amp;user</source>
        <translation>SSH-Ben&amp;utzer</translation>
    </message>
    <message>
        <source>From ~/.ssh/config</source>
        <translation>Aus ~/.ssh/config</translation>
    </message>
    <message>
        <source>IP address or host name</source>
        <translation>IP-Adresse oder Hostname</translation>
    </message>
    <message>
        <source>Used by other hosts (default: SSH address)</source>
        <translation>Für die anderen Hosts; Vorgabe: die Adresse</translation>
    </message>
    <message>
        <source>&amp;Address</source>
        <translation>&amp;Adresse</translation>
    </message>
    <message>
        <source>&amp;Cluster address</source>
        <translation>&amp;Cluster-Adresse</translation>
    </message>
    <message>
        <source>Enter the address of the new host and check it.</source>
        <translation>Geben Sie die Adresse des neuen Hosts ein und prüfen Sie ihn.</translation>
    </message>
    <message>
        <source>Checking %1…</source>
        <translation>%1 wird geprüft…</translation>
    </message>
    <message>
        <source>%1 is reachable: %2, %3 CPUs, %4 of memory</source>
        <translation>%1 ist erreichbar: %2, %3 CPUs, %4 Arbeitsspeicher</translation>
    </message>
    <message>
        <source>Add replica %1</source>
        <translation>Replika %1 hinzufügen</translation>
    </message>
    <message>
        <source>Replace %1 with %2</source>
        <translation>%1 durch %2 ersetzen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::NewHostDisks</name>
    <message>
        <source>Disk for %1</source>
        <translation>Platte für %1</translation>
    </message>
    <message>
        <source>Check the host to list its disks</source>
        <translation>Prüfen Sie den Host, um seine Platten zu sehen</translation>
    </message>
    <message>
        <source>%1 has too few blank disks for %2</source>
        <translation>%1 hat zu wenige leere Platten für %2</translation>
    </message>
    <message>
        <source>Attach a blank disk and check the host again. To erase a disk that holds data, add the host in Set up &gt; Hosts instead.</source>
        <translation>Schließen Sie eine leere Platte an und prüfen Sie den Host erneut. Um eine Platte mit Daten zu löschen, fügen Sie den Host stattdessen unter Einrichten &gt; Hosts hinzu.</translation>
    </message>
    <message>
        <source>Select a disk</source>
        <translation>Platte auswählen</translation>
    </message>
    <message>
        <source>%1, %2, blank: will be formatted</source>
        <translation>%1, %2, leer: wird formatiert</translation>
    </message>
    <message>
        <source>%1, %2, formatted by Howdah</source>
        <translation>%1, %2, von Howdah formatiert</translation>
    </message>
</context>
<context>
    <name>howdah::ui::NoticeArea</name>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::Notifier</name>
    <message>
        <source>Show</source>
        <translation>Zeigen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::OperationDialog</name>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>What will happen</source>
        <translation>Was jetzt geschieht</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Data loss: %1</source>
        <translation>Verloren: %1</translation>
    </message>
    <message>
        <source>Type %1 to confirm:</source>
        <translation>Zum Erlauben %1 eintippen:</translation>
    </message>
    <message>
        <source>The operation continues if you close this dialog. The result appears under Events.</source>
        <translation>Es läuft weiter, wenn dies geschlossen wird; Ereignisse sagt, wie es endet.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::OperationProgress</name>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Check the current state of the cluster</source>
        <translation>Aktuellen Zustand des Clusters prüfen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::OperationRun</name>
    <message>
        <source>Done after %1</source>
        <translation>Fertig nach %1</translation>
    </message>
    <message>
        <source>Not confirmed after %1</source>
        <translation>Nicht bestätigt nach %1</translation>
    </message>
    <message>
        <source>%1 backup</source>
        <translation>Backup (%1)</translation>
    </message>
    <message>
        <source>The operation may still complete. Monitor keeps polling the cluster and reports it here.</source>
        <translation>Die Operation kann noch abgeschlossen werden. Der Monitor fragt den Cluster weiter ab und meldet es hier.</translation>
    </message>
    <message>
        <source>Run these commands on that host to start, query and stop the restored instance. Then you can remove its directory.</source>
        <translation>Führen Sie diese Befehle auf dem Host aus, um die Kopie zu starten, abzufragen und zu stoppen. Danach können Sie sie entfernen.</translation>
    </message>
    <message>
        <source>Done: confirmed by Monitor after %1</source>
        <translation>Fertig: vom Monitor nach %1 bestätigt</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ParameterModel</name>
    <message>
        <source>Double-click or press F2 to override</source>
        <translation>Doppelklick oder F2 setzt einen anderen Wert</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Set %1</source>
        <translation>%1 setzen</translation>
    </message>
    <message>
        <source>Parameter</source>
        <translation>Parameter</translation>
    </message>
    <message>
        <source>Computed</source>
        <translation>Berechnet</translation>
    </message>
    <message>
        <source>Computed on deploy</source>
        <translation>Beim Ausrollen berechnet</translation>
    </message>
    <message>
        <source>Override</source>
        <translation>Eigener Wert</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ParametersCard</name>
    <message>
        <source>&amp;Set value</source>
        <translation>Diesen &amp;setzen</translation>
    </message>
    <message>
        <source>Reset to computed</source>
        <translation>Berechneten nehmen</translation>
    </message>
    <message>
        <source>PostgreSQL parameters</source>
        <translation>Parameter von PostgreSQL</translation>
    </message>
    <message>
        <source>Find or add a parameter</source>
        <translation>Suchen oder neu benennen</translation>
    </message>
    <message>
        <source>Find a parameter</source>
        <translation>Parameter suchen</translation>
    </message>
    <message>
        <source>no hosts checked yet; values are computed on deploy</source>
        <translation>noch kein Host geprüft: beim Ausrollen berechnet</translation>
    </message>
    <message numerus="yes">
        <source>based on %n checked host(s)</source>
        <translation>
            <numerusform>von %n geprüften Host</numerusform>
            <numerusform>von %n geprüften Hosts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>based on the smallest checked host (%1 of %n checked)</source>
        <translation>
            <numerusform>von %1 von %n Host; der kleinste entscheidet</numerusform>
            <numerusform>von %1 von %n Hosts; der kleinste entscheidet</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>howdah::ui::PasswordsCard</name>
    <message>
        <source>&amp;Generate now</source>
        <translation>Jetzt &amp;erzeugen</translation>
    </message>
    <message>
        <source>Retry</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Show</source>
        <translation>Zeigen</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Show: %1</source>
        <translation>Zeigen: %1</translation>
    </message>
    <message>
        <source>Copy: %1</source>
        <translation>Kopieren: %1</translation>
    </message>
    <message>
        <source>not generated</source>
        <translation>noch nicht erzeugt</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>Hide</source>
        <translation>Verbergen</translation>
    </message>
    <message>
        <source>The secrets are locked.</source>
        <translation>Die Geheimnisse sind gesperrt.</translation>
    </message>
    <message>
        <source>Unlock</source>
        <translation>Entsperren</translation>
    </message>
    <message>
        <source>Waiting for the keychain or the encrypted secrets file.</source>
        <translation>Warten auf den Schlüsselbund oder die Datei der Geheimnisse.</translation>
    </message>
    <message>
        <source>Stored in: %1. Missing secrets are generated on deploy.</source>
        <translation>Liegt in: %1. Was fehlt, wird beim Ausrollen erzeugt, oder jetzt.</translation>
    </message>
    <message>
        <source>Database owner %1</source>
        <translation>Datenbankbesitzer %1</translation>
    </message>
    <message>
        <source>PostgreSQL superuser</source>
        <translation>Superuser von PostgreSQL</translation>
    </message>
    <message>
        <source>Replication role</source>
        <translation>Rolle für Replikation</translation>
    </message>
    <message>
        <source>pg_rewind role</source>
        <translation>Rolle für pg_rewind</translation>
    </message>
    <message>
        <source>Patroni REST API</source>
        <translation>REST-API von Patroni</translation>
    </message>
    <message>
        <source>Backup passphrase</source>
        <translation>Passphrase der Backups</translation>
    </message>
    <message>
        <source>Statistics page, user %1</source>
        <translation>Statistikseite, Benutzer %1</translation>
    </message>
    <message>
        <source>Secrets are generated now or on deploy, and kept in the keychain or an encrypted file.</source>
        <translation>Sie werden beim Ausrollen erzeugt, oder jetzt, und liegen dann im Schlüsselbund oder in einer versiegelten Datei.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::PasswordsDialog</name>
    <message>
        <source>Rotate the passwords of %1</source>
        <translation>Die Passwörter von %1 wechseln</translation>
    </message>
    <message>
        <source>Open connections continue. New connections need the new password, so reconfigure every application that uses one of the selected secrets.</source>
        <translation>Offene Verbindungen bleiben bestehen. Neue Verbindungen brauchen das neue Passwort: Passen Sie jede Anwendung an, die eines der gewählten Geheimnisse verwendet.</translation>
    </message>
    <message>
        <source>&amp;Rotate now</source>
        <translation>Jetzt &amp;wechseln</translation>
    </message>
    <message>
        <source>The hosts already use these values</source>
        <translation>Die Hosts verwenden diese Werte bereits</translation>
    </message>
    <message>
        <source>New value of %1</source>
        <translation>Neuer Wert von %1</translation>
    </message>
    <message>
        <source>leave empty to generate</source>
        <translation>wird erzeugt, wenn Sie nichts eingeben</translation>
    </message>
    <message>
        <source>type the new value</source>
        <translation>neuen Wert eingeben</translation>
    </message>
    <message>
        <source>Secrets</source>
        <translation>Geheimnisse</translation>
    </message>
    <message>
        <source>New values for %1</source>
        <translation>Neue Werte für %1</translation>
    </message>
    <message>
        <source>The new values are saved in the secret store when you start, before any host is changed.</source>
        <translation>Sie werden beim Start gespeichert, bevor ein Host geändert wird.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::PasteHostsDialog</name>
    <message>
        <source>port %1</source>
        <translation>Port %1</translation>
    </message>
    <message>
        <source>Add several hosts</source>
        <translation>Mehrere Hosts hinzufügen</translation>
    </message>
    <message>
        <source>One host per line: name and address, user@host:port, address only, or an /etc/hosts entry.</source>
        <translation>Ein Host je Zeile: Name und Adresse, benutzer@host:port, nur eine Adresse, oder Zeilen aus /etc/hosts.</translation>
    </message>
    <message>
        <source>List of hosts</source>
        <translation>Liste der Hosts</translation>
    </message>
    <message>
        <source>Hosts to add</source>
        <translation>Was hinzukommt</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>&amp;Add</source>
        <translation>&amp;Hinzufügen</translation>
    </message>
    <message>
        <source>&amp;Add 1 host</source>
        <translation>1 Host &amp;hinzufügen</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Add %n hosts</source>
        <translation>
            <numerusform>%n Host &amp;hinzufügen</numerusform>
            <numerusform>%n Hosts &amp;hinzufügen</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, skip %2</source>
        <translation>%1, %2 auslassen</translation>
    </message>
    <message>
        <source>1 line</source>
        <translation>1 Zeile</translation>
    </message>
    <message numerus="yes">
        <source>%n lines</source>
        <translation>
            <numerusform>%n Zeile</numerusform>
            <numerusform>%n Zeilen</numerusform>
        </translation>
    </message>
</context>
<context>
    <name>howdah::ui::PathField</name>
    <message>
        <source>Choose…</source>
        <translation>Wählen…</translation>
    </message>
    <message>
        <source>Choose %1…</source>
        <translation>Auswahl: %1…</translation>
    </message>
</context>
<context>
    <name>howdah::ui::PauseDialog</name>
    <message>
        <source>&amp;Pause failover</source>
        <translation>Automatischen Failover an&amp;halten</translation>
    </message>
    <message numerus="yes">
        <source>&amp;Resume after %n minute(s) if this window is still monitoring the cluster</source>
        <translation>
            <numerusform>Nach %n Minute &amp;fortsetzen, wenn dieses Fenster den Cluster dann noch beobachtet</numerusform>
            <numerusform>Nach %n Minuten &amp;fortsetzen, wenn dieses Fenster den Cluster dann noch beobachtet</numerusform>
        </translation>
    </message>
    <message>
        <source>Howdah reminds you if failover stays paused past that time.</source>
        <translation>An eine längere Pause wird erinnert.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::PlanDialog</name>
    <message>
        <source>cannot be canceled</source>
        <translation>nicht abbrechbar</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>Befehle</translation>
    </message>
    <message>
        <source>Steps in execution order</source>
        <translation>Schritte in der Reihenfolge ihrer Ausführung</translation>
    </message>
    <message>
        <source>Select a step to see its commands.</source>
        <translation>Wählen Sie einen Schritt, um seine Befehle zu sehen.</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>S&amp;how commands…</source>
        <translation>Befehle anze&amp;igen…</translation>
    </message>
</context>
<context>
    <name>howdah::ui::PlanItems</name>
    <message>
        <source>Identical on several hosts</source>
        <translation>Gleich auf mehreren Hosts</translation>
    </message>
    <message>
        <source>Plan for %1</source>
        <translation>Plan für %1</translation>
    </message>
    <message>
        <source>Compared with the hosts at %1</source>
        <translation>Mit den Hosts verglichen: %1</translation>
    </message>
    <message>
        <source>Nothing to do: every host matches the project.</source>
        <translation>Nichts zu tun: jeder Host entspricht dem Entwurf.</translation>
    </message>
    <message>
        <source>BLOCKED: %1</source>
        <translation>BLOCKIERT: %1</translation>
    </message>
    <message>
        <source>data loss: %1</source>
        <translation>verloren: %1</translation>
    </message>
    <message>
        <source>restarts: %1</source>
        <translation>startet neu: %1</translation>
    </message>
    <message>
        <source>wait until %1</source>
        <translation>warten auf: %1</translation>
    </message>
    <message>
        <source>If the run fails, undo this step</source>
        <translation>Schlägt der Lauf fehl, diesen Schritt rückgängig machen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::PlanModel</name>
    <message>
        <source>new</source>
        <translation>neu</translation>
    </message>
    <message>
        <source>changed</source>
        <translation>geändert</translation>
    </message>
    <message>
        <source>command</source>
        <translation>ausführen</translation>
    </message>
    <message>
        <source>destroys data</source>
        <translation>zerstört Daten</translation>
    </message>
    <message>
        <source>%1, entries: %2</source>
        <translation>%1, Einträge: %2</translation>
    </message>
    <message>
        <source>%1 hosts</source>
        <translation>%1 Hosts</translation>
    </message>
    <message>
        <source>%1 on %2, %3</source>
        <translation>%1 auf %2, %3</translation>
    </message>
    <message>
        <source>%1 added, %2 removed</source>
        <translation>%1 hinzugefügt, %2 entfernt</translation>
    </message>
</context>
<context>
    <name>howdah::ui::PlanSummaryView</name>
    <message>
        <source>Summary</source>
        <translation>Übersicht</translation>
    </message>
</context>
<context>
    <name>howdah::ui::PortModel</name>
    <message>
        <source>on %1</source>
        <translation>auf %1</translation>
    </message>
    <message numerus="yes">
        <source>on %n PostgreSQL host(s)</source>
        <translation>
            <numerusform>auf %n PostgreSQL-Host</numerusform>
            <numerusform>auf %n PostgreSQL-Hosts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>on %n etcd member(s)</source>
        <translation>
            <numerusform>auf %n etcd-Mitglied</numerusform>
            <numerusform>auf %n etcd-Mitgliedern</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>on %n load balancer(s)</source>
        <translation>
            <numerusform>auf %n Load-Balancer</numerusform>
            <numerusform>auf %n Load-Balancern</numerusform>
        </translation>
    </message>
    <message>
        <source>PostgreSQL hosts</source>
        <translation>PostgreSQL-Hosts</translation>
    </message>
    <message>
        <source>etcd members</source>
        <translation>etcd-Mitglieder</translation>
    </message>
    <message>
        <source>read/write clients</source>
        <translation>schreibende Clients</translation>
    </message>
    <message>
        <source>read-only clients</source>
        <translation>nur lesende Clients</translation>
    </message>
    <message>
        <source>statistics page users</source>
        <translation>wer die Statistik ansieht</translation>
    </message>
    <message>
        <source>%1, with a password</source>
        <translation>%1, mit Passwort</translation>
    </message>
    <message>
        <source>%1, %2</source>
        <translation>%1, %2</translation>
    </message>
    <message>
        <source>Change a port</source>
        <translation>Port ändern</translation>
    </message>
    <message>
        <source>Service</source>
        <translation>Dienst</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>Connections from</source>
        <translation>Zu erreichen von</translation>
    </message>
    <message>
        <source>Last check</source>
        <translation>Letzte Prüfung</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>nicht getestet</translation>
    </message>
    <message>
        <source>%1 of %2 paths open</source>
        <translation>%1 von %2 Wegen offen</translation>
    </message>
    <message>
        <source>available</source>
        <translation>dort frei</translation>
    </message>
    <message>
        <source>members, load balancers</source>
        <translation>Mitglieder, Load-Balancer</translation>
    </message>
    <message>
        <source>at the host’s address, if an interface has it</source>
        <translation>an der Adresse des Hosts, wo er sie hat</translation>
    </message>
    <message>
        <source>at all addresses</source>
        <translation>an jeder Adresse</translation>
    </message>
    <message>
        <source>at the host’s address and loopback</source>
        <translation>an Adresse des Hosts und Loopback</translation>
    </message>
    <message>
        <source>at the host’s address</source>
        <translation>an der Adresse des Hosts</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>an %1</translation>
    </message>
    <message>
        <source>%1: %2 %3</source>
        <translation>%1: %2 %3</translation>
    </message>
    <message>
        <source>in use on %1</source>
        <translation>belegt auf %1</translation>
    </message>
    <message>
        <source>by another process</source>
        <translation>von jemand anderem</translation>
    </message>
    <message>
        <source>by %1</source>
        <translation>von %1</translation>
    </message>
    <message>
        <source>blocked</source>
        <translation>blockiert</translation>
    </message>
    <message>
        <source>from %1 to %2</source>
        <translation>von %1 zu %2</translation>
    </message>
    <message>
        <source>reachable</source>
        <translation>von allen erreicht</translation>
    </message>
    <message>
        <source>not on any host</source>
        <translation>auf keinem Host</translation>
    </message>
    <message>
        <source>Patroni REST API</source>
        <translation>REST-API von Patroni</translation>
    </message>
    <message>
        <source>etcd client</source>
        <translation>etcd, für Clients</translation>
    </message>
    <message>
        <source>etcd peer</source>
        <translation>etcd, unter Mitgliedern</translation>
    </message>
    <message>
        <source>HAProxy read/write</source>
        <translation>HAProxy, zum Leader</translation>
    </message>
    <message>
        <source>HAProxy read-only</source>
        <translation>HAProxy, zu Replikas</translation>
    </message>
    <message>
        <source>HAProxy statistics</source>
        <translation>Statistik von HAProxy</translation>
    </message>
    <message numerus="yes">
        <source>the deployment opens %n of them</source>
        <translation>
            <numerusform>%n davon öffnet der Rollout</numerusform>
            <numerusform>%n davon öffnet der Rollout</numerusform>
        </translation>
    </message>
    <message>
        <source>Click or press F2 to change the port</source>
        <translation>Zum Ändern des Ports klicken oder F2 drücken</translation>
    </message>
</context>
<context>
    <name>howdah::ui::PostgresPage</name>
    <message>
        <source>The first PostgreSQL host</source>
        <translation>Der erste PostgreSQL-Host</translation>
    </message>
    <message>
        <source>The first PostgreSQL host (%1)</source>
        <translation>Der erste PostgreSQL-Host (%1)</translation>
    </message>
    <message>
        <source>%1 (not a PostgreSQL host)</source>
        <translation>%1 (kein PostgreSQL-Host)</translation>
    </message>
    <message>
        <source>First &amp;leader</source>
        <translation>Erster &amp;Leader</translation>
    </message>
    <message>
        <source>This host initializes the cluster. Patroni elects later leaders.</source>
        <translation>Wo der Cluster angelegt wird. Später bestimmt Patroni den Leader.</translation>
    </message>
    <message>
        <source>Choose the first leader</source>
        <translation>Ersten Leader wählen</translation>
    </message>
    <message>
        <source>Operating system</source>
        <translation>Betriebssystem</translation>
    </message>
    <message>
        <source>Install all system updates first</source>
        <translation>Zuerst alle Updates installieren</translation>
    </message>
    <message>
        <source>&amp;Updates</source>
        <translation>Updates</translation>
    </message>
    <message>
        <source>Change system updates</source>
        <translation>Updates ändern</translation>
    </message>
    <message>
        <source>Reboot a host if its updates require it</source>
        <translation>Host neu starten, wenn seine Updates es verlangen</translation>
    </message>
    <message>
        <source>Hosts reboot one at a time, only during deployment.</source>
        <translation>Hosts starten nacheinander neu, und nur beim Ausrollen.</translation>
    </message>
    <message>
        <source>Change the reboot setting</source>
        <translation>Neustarts ändern</translation>
    </message>
    <message>
        <source>Set up time synchronization if missing</source>
        <translation>Zeitdienst einrichten, wo keiner läuft</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Uhr</translation>
    </message>
    <message>
        <source>Clock skew causes etcd leases and S3 requests to fail.</source>
        <translation>Leases von etcd und Anfragen an S3 scheitern, wenn Uhren abweichen.</translation>
    </message>
    <message>
        <source>Change time synchronization</source>
        <translation>Zeitdienst ändern</translation>
    </message>
    <message>
        <source>The full path depends on the cluster name.</source>
        <translation>Das Datenverzeichnis folgt aus dem Clusternamen.</translation>
    </message>
    <message>
        <source>Full path: %1</source>
        <translation>Vollständiger Pfad: %1</translation>
    </message>
    <message>
        <source>Full path: data_%1 in the home directory of the postgres user</source>
        <translation>Vollständiger Pfad: data_%1 im Home-Verzeichnis des Benutzers postgres</translation>
    </message>
    <message>
        <source>Parent directory (default: home of postgres)</source>
        <translation>Übergeordnetes Verzeichnis (Standard: Home von postgres)</translation>
    </message>
    <message>
        <source>Data directory</source>
        <translation>Datenverzeichnis</translation>
    </message>
    <message>
        <source>Change the data directory</source>
        <translation>Ort der Daten wählen</translation>
    </message>
    <message>
        <source>&amp;Data directory</source>
        <translation>Datenverze&amp;ichnis</translation>
    </message>
    <message>
        <source>Detect corrupted pages</source>
        <translation>Beschädigte Seiten erkennen</translation>
    </message>
    <message>
        <source>Checksums</source>
        <translation>Prüfsummen</translation>
    </message>
    <message>
        <source>Change data checksums</source>
        <translation>Prüfsummen ändern</translation>
    </message>
    <message>
        <source>L&amp;ocale</source>
        <translation>L&amp;ocale</translation>
    </message>
    <message>
        <source>Collation and character classes. C.UTF-8 exists on every host and is stable across updates.</source>
        <translation>Sortierung und Zeichenarten. C.UTF-8 gibt es auf jedem Host, und kein Update ändert es.</translation>
    </message>
    <message>
        <source>Change the locale</source>
        <translation>Locale ändern</translation>
    </message>
    <message>
        <source>Client net&amp;works</source>
        <translation>Client-&amp;Netze</translation>
    </message>
    <message>
        <source>Change the client networks</source>
        <translation>Client-Netze ändern</translation>
    </message>
    <message>
        <source>E&amp;xtensions</source>
        <translation>E&amp;rweiterungen</translation>
    </message>
    <message>
        <source>Databases</source>
        <translation>Datenbanken</translation>
    </message>
    <message>
        <source>Definition</source>
        <translation>Definition</translation>
    </message>
    <message>
        <source>Contents of the .sources (deb822) or .repo file to install on the hosts.</source>
        <translation>Der Text einer .sources- (deb822) oder .repo-Datei, wie er auf den Hosts abgelegt wird.</translation>
    </message>
    <message>
        <source>Change the repository definition</source>
        <translation>Repository beschreiben</translation>
    </message>
    <message>
        <source>Signing key</source>
        <translation>Signaturschlüssel</translation>
    </message>
    <message>
        <source>Keys (*.asc *.gpg *.pgp *.key);;All files (*)</source>
        <translation>Schlüssel (*.asc *.gpg *.pgp *.key);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>A local file. Not needed if the hosts already trust the repository.</source>
        <translation>Eine Datei auf diesem Rechner. Leer: die Hosts vertrauen dem Repository schon.</translation>
    </message>
    <message>
        <source>Choose the signing key</source>
        <translation>Signaturschlüssel wählen</translation>
    </message>
    <message>
        <source>Package names</source>
        <translation>Paketnamen</translation>
    </message>
    <message>
        <source>If the vendor’s package names differ, enter one “component = packages” per line.</source>
        <translation>Wo der Anbieter andere Namen hat: Komponente = Pakete, eine je Zeile.</translation>
    </message>
    <message>
        <source>Change the package names</source>
        <translation>Pakete des Anbieters benennen</translation>
    </message>
    <message>
        <source>Bin directory</source>
        <translation>Programme in</translation>
    </message>
    <message>
        <source>Location of the postgres executable (default: same as the distribution).</source>
        <translation>Wo dieser Build das Programm postgres hat. Leer: wie die Distribution.</translation>
    </message>
    <message>
        <source>Change the bin directory</source>
        <translation>Ort der Programme ändern</translation>
    </message>
    <message>
        <source>Packages</source>
        <translation>Pakete</translation>
    </message>
    <message>
        <source>PostgreSQL version</source>
        <translation>PostgreSQL-Version</translation>
    </message>
    <message>
        <source>Choose the version</source>
        <translation>Version wählen</translation>
    </message>
    <message>
        <source>Distribution packages</source>
        <translation>Die Pakete der Distribution</translation>
    </message>
    <message>
        <source>PostgreSQL repository (PGDG)</source>
        <translation>Das Repository von PostgreSQL (PGDG)</translation>
    </message>
    <message>
        <source>Custom repository</source>
        <translation>Ein anderes Repository</translation>
    </message>
    <message>
        <source>&amp;Package source</source>
        <translation>&amp;Paketquelle</translation>
    </message>
    <message>
        <source>Choose the package source</source>
        <translation>Paketquelle wählen</translation>
    </message>
    <message>
        <source>Packages to install on every host.</source>
        <translation>Auf jedem Host installiert, mit den dort gültigen Namen.</translation>
    </message>
    <message>
        <source>Change the extra packages</source>
        <translation>Weitere Pakete nennen</translation>
    </message>
    <message>
        <source> s</source>
        <translation> s</translation>
    </message>
    <message>
        <source>Off: the leader does not wait for replicas</source>
        <translation>Aus: der Leader wartet nicht auf Replikas</translation>
    </message>
    <message>
        <source>On: commits wait for a replica, if available</source>
        <translation>An: eine Replika bestätigt, wenn es eine gibt</translation>
    </message>
    <message>
        <source>Strict: no writes without a replica</source>
        <translation>Strikt: ohne Replika keine Schreibzugriffe</translation>
    </message>
    <message>
        <source>S&amp;ynchronous mode</source>
        <translation>S&amp;ynchroner Modus</translation>
    </message>
    <message>
        <source>Change the synchronous mode</source>
        <translation>Synchronen Modus ändern</translation>
    </message>
    <message>
        <source>Maximum lag on failover</source>
        <translation>Rückstand für Failover, höchstens</translation>
    </message>
    <message>
        <source>A replica with more lag is not promoted automatically.</source>
        <translation>Eine Replika mit mehr Rückstand wird nicht von selbst Leader.</translation>
    </message>
    <message>
        <source>Change the maximum lag</source>
        <translation>Größten Rückstand ändern</translation>
    </message>
    <message>
        <source>Leader lock TTL</source>
        <translation>Leader-Sperre hält</translation>
    </message>
    <message>
        <source>ttl: the leader lock expires if it is not renewed within this time.</source>
        <translation>ttl: so lange ohne Meldung des Leaders, dann ist die Sperre frei.</translation>
    </message>
    <message>
        <source>Change ttl</source>
        <translation>ttl ändern</translation>
    </message>
    <message>
        <source>Loop interval</source>
        <translation>Patroni schaut alle</translation>
    </message>
    <message>
        <source>loop_wait: how often the leader renews its lock.</source>
        <translation>loop_wait: so oft erneuert der Leader seine Sperre.</translation>
    </message>
    <message>
        <source>Change loop_wait</source>
        <translation>loop_wait ändern</translation>
    </message>
    <message>
        <source>Retry timeout</source>
        <translation>etcd darf schweigen</translation>
    </message>
    <message>
        <source>retry_timeout: shorter etcd or network outages do not demote the leader.</source>
        <translation>retry_timeout: kürzere Störungen von etcd oder Netzwerk beenden den Leader nicht.</translation>
    </message>
    <message>
        <source>Change retry_timeout</source>
        <translation>retry_timeout ändern</translation>
    </message>
    <message>
        <source>%1&#xa0;%</source>
        <translation>%1&#xa0;%</translation>
    </message>
    <message>
        <source>Memory</source>
        <translation>Speicher</translation>
    </message>
    <message>
        <source>Unknown until the hosts are checked. shared_buffers gets a quarter of the smallest host’s memory.</source>
        <translation>Unbekannt, bis die Hosts geprüft sind: ein Viertel des Speichers des kleinsten Hosts geht an shared_buffers.</translation>
    </message>
    <message>
        <source>shared_buffers or work_mem is not a valid size.</source>
        <translation>Die Werte von shared_buffers und work_mem sind nicht als Größen lesbar.</translation>
    </message>
    <message>
        <source>shared_buffers uses %1 of %2 on %3 (%4). Each sort can use %5 (work_mem), or %7 (%8) across %6 connections.</source>
        <translation>shared_buffers belegt %1 von %2 auf %3 (%4). Eine Sortierung darf %5 nehmen (work_mem); je eine in %6 Verbindungen nimmt %7 (%8).</translation>
    </message>
    <message>
        <source>The total exceeds 80% of the host’s memory.</source>
        <translation>Zusammen sind das mehr als 80 % des Hosts.</translation>
    </message>
    <message>
        <source>If the leader fails</source>
        <translation>Wenn der Leader stirbt</translation>
    </message>
    <message>
        <source>There is no replica to fail over to. Reads and writes stop until the host is back.</source>
        <translation>Niemand übernimmt: es gibt keine Replika. Lesen und Schreiben ruhen, bis der Host zurück ist.</translation>
    </message>
    <message>
        <source>Writes stop for about %1 to %2 s, until the leader lock expires (ttl after its last renewal), a replica is promoted and the load balancers detect it.</source>
        <translation>Schreibzugriffe ruhen etwa %1 bis %2 s: die Sperre ist nach ttl frei, abzüglich der Zeit seit dem letzten loop_wait; dann wird eine Replika befördert, und die Load-Balancer merken es.</translation>
    </message>
    <message>
        <source>Data loss on failover</source>
        <translation>Was ein Failover verlieren kann</translation>
    </message>
    <message>
        <source>No data is lost while a synchronous standby is available: every commit waits for it. Without one, commits are not protected.</source>
        <translation>Nichts, solange eine synchrone Replika da ist: jeder Commit wartet auf sie. Ganz ohne Replika macht der Leader allein weiter.</translation>
    </message>
    <message>
        <source>No data is lost: every commit waits for a replica. Writes stop if no replica is available.</source>
        <translation>Nichts, niemals: jeder Commit wartet auf eine Replika. Ohne Replika ruhen Schreibzugriffe.</translation>
    </message>
    <message>
        <source>cluster name</source>
        <translation>Clustername</translation>
    </message>
    <message>
        <source>data directory</source>
        <translation>Datenverzeichnis</translation>
    </message>
    <message>
        <source>locale</source>
        <translation>Locale</translation>
    </message>
    <message>
        <source>checksums</source>
        <translation>Prüfsummen</translation>
    </message>
    <message>
        <source>Fixed settings</source>
        <translation>Einmal festgelegt</translation>
    </message>
    <message>
        <source>Cannot be changed after deployment: %1.</source>
        <translation>Späteres Ausrollen ändert nicht: %1.</translation>
    </message>
    <message>
        <source>Without checksums, corrupted pages go undetected and are copied into every backup.</source>
        <translation>Ohne Prüfsummen wird eine beschädigte Seite als gute gelesen und in jedes Backup kopiert.</translation>
    </message>
    <message>
        <source>PostgreSQL</source>
        <translation>PostgreSQL</translation>
    </message>
    <message>
        <source>What this means</source>
        <translation>Was das bedeutet</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Only if the repository requires a login. Howdah prompts for the password.</source>
        <translation>Wer sich an der Paketquelle anmeldet; Howdah fragt nach dem Passwort. Leer: Niemand muss es.</translation>
    </message>
    <message>
        <source>Change the repository user</source>
        <translation>Benutzer der Paketquelle nennen</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>Change the package proxy</source>
        <translation>Proxy für Pakete nennen</translation>
    </message>
    <message>
        <source>Air-gapped hosts</source>
        <translation>Hosts ohne Internet</translation>
    </message>
    <message>
        <source>Change the package folder</source>
        <translation>Ordner mit Paketen nennen</translation>
    </message>
    <message>
        <source>major version</source>
        <translation>Hauptversion</translation>
    </message>
    <message>
        <source>Commits that no replica has received are lost: up to %1, plus WAL written since the leader last reported to etcd. Commits do not wait for replicas.</source>
        <translation>Was der Leader bestätigt und keine Replika empfangen hat: bis zu %1, dazu was er seit seiner letzten Meldung an etcd schrieb. Schreibzugriffe warten nie auf eine Replika.</translation>
    </message>
    <message>
        <source>Applications may connect from these networks. Separate them with commas.</source>
        <translation>Aus diesen Netzen dürfen sich Anwendungen verbinden. Mit Kommas trennen.</translation>
    </message>
    <message>
        <source>e.g. %1</source>
        <translation>z. B. %1</translation>
    </message>
    <message>
        <source>Add %1</source>
        <translation>%1 hinzufügen</translation>
    </message>
    <message>
        <source>Add host subnets</source>
        <translation>Host-Subnetze hinzufügen</translation>
    </message>
    <message>
        <source>Allow clients in the same subnet as the hosts: %1</source>
        <translation>Clients im Subnetz der Hosts zulassen: %1</translation>
    </message>
    <message>
        <source>Create with PostGIS</source>
        <translation>Mit PostGIS anlegen</translation>
    </message>
    <message>
        <source>The topology and geocoder extensions add to search_path. Existing extensions are never dropped.</source>
        <translation>Topologie und Geocoder erweitern search_path. Vorhandenes wird nie gelöscht.</translation>
    </message>
    <message>
        <source>Automatic</source>
        <translation>Automatisch</translation>
    </message>
    <message>
        <source>%1 (automatic)</source>
        <translation>%1 (automatisch)</translation>
    </message>
    <message>
        <source>Automatic (hosts differ: %1)</source>
        <translation>Automatisch (je nach Host: %1)</translation>
    </message>
    <message>
        <source>Used only for the package repositories that Howdah adds.</source>
        <translation>Gilt nur für die Paket-Repositorys, die Howdah hinzufügt.</translation>
    </message>
    <message>
        <source>For hosts without repository access: a local folder with all packages and their dependencies.</source>
        <translation>Für Hosts ohne Repository-Zugang: ein lokaler Ordner mit allen Paketen und ihren Abhängigkeiten.</translation>
    </message>
    <message>
        <source>Extra packages</source>
        <translation>Zusätzliche Pakete</translation>
    </message>
    <message>
        <source>Parameters</source>
        <translation>Parameter</translation>
    </message>
    <message>
        <source>Passwords</source>
        <translation>Passwörter</translation>
    </message>
    <message>
        <source>Failover</source>
        <translation>Failover</translation>
    </message>
    <message>
        <source>Initialization</source>
        <translation>Initialisierung</translation>
    </message>
    <message>
        <source>Reboot</source>
        <translation>Neustart</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ProjectChecker</name>
    <message>
        <source>Open the project to log in</source>
        <translation>Zum Anmelden öffnen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ProjectDelegate</name>
    <message>
        <source>Remove from list</source>
        <translation>Aus Liste entfernen</translation>
    </message>
    <message>
        <source>Locate…</source>
        <translation>Suchen…</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Produktion</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ProjectDocument</name>
    <message>
        <source>Accept a warning</source>
        <translation>Warnung akzeptieren</translation>
    </message>
    <message>
        <source>Stop accepting a warning</source>
        <translation>Akzeptanz zurücknehmen</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>Neuer Cluster</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ProjectFiles</name>
    <message>
        <source>Save project</source>
        <translation>Projekt speichern</translation>
    </message>
    <message>
        <source>Howdah projects (*.howdah)</source>
        <translation>Howdah-Projekte (*.howdah)</translation>
    </message>
    <message>
        <source>Unsaved changes</source>
        <translation>Ungespeicherte Änderungen</translation>
    </message>
    <message>
        <source>%1 has unsaved changes.</source>
        <translation>%1 hat ungespeicherte Änderungen.</translation>
    </message>
    <message>
        <source>%1 no longer exists.</source>
        <translation>%1 ist nicht mehr da.</translation>
    </message>
    <message>
        <source>The project is still open in this window. Save it to recreate the file.</source>
        <translation>Speichern schreibt es neu; in diesem Fenster ist nichts verloren.</translation>
    </message>
    <message>
        <source>Open project</source>
        <translation>Projekt öffnen</translation>
    </message>
    <message>
        <source>Changed by another program</source>
        <translation>Von einem anderen Programm geändert</translation>
    </message>
    <message>
        <source>%1 has changed on disk since it was loaded.</source>
        <translation>%1 wurde auf der Platte geändert, seit dieses Fenster die Datei gelesen hat.</translation>
    </message>
    <message>
        <source>Overwriting the file discards those changes. Save under another name to keep both versions.</source>
        <translation>Speichern würde diese Änderungen verwerfen. Unter einem anderen Namen gespeichert, bleibt beides erhalten.</translation>
    </message>
    <message>
        <source>Save as…</source>
        <translation>Speichern unter …</translation>
    </message>
    <message>
        <source>Overwrite</source>
        <translation>Überschreiben</translation>
    </message>
    <message numerus="yes">
        <source>%n line(s) in %1 could not be parsed.</source>
        <translation>
            <numerusform>%n Zeile von %1 wurde nicht verstanden.</numerusform>
            <numerusform>%n Zeilen von %1 wurden nicht verstanden.</numerusform>
        </translation>
    </message>
    <message>
        <source>You can monitor and manage the cluster, but not deploy. Correct the file in a text editor; Howdah detects the change.</source>
        <translation>Der Cluster lässt sich beobachten und steuern, aber nicht ausrollen. Berichtigen Sie die Datei in einem Editor: Das Fenster bemerkt es.</translation>
    </message>
    <message>
        <source>Unrecognized lines</source>
        <translation>Zeilen, die nicht verstanden wurden</translation>
    </message>
    <message>
        <source>%1 contains lines that could not be parsed.</source>
        <translation>%1 sagt mehr, als dieses Fenster gelesen hat.</translation>
    </message>
    <message>
        <source>Overwriting the file discards these lines. Save under another name to keep both versions.</source>
        <translation>Wird hier gespeichert, geht das verloren. Unter einem anderen Namen gespeichert, bleibt beides erhalten.</translation>
    </message>
    <message>
        <source>&amp;Discard</source>
        <translation>&amp;Verwerfen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ProjectModel</name>
    <message>
        <source>File not found</source>
        <translation>Datei nicht gefunden</translation>
    </message>
    <message>
        <source>Checking…</source>
        <translation>Wird geprüft…</translation>
    </message>
    <message>
        <source>Production</source>
        <translation>Produktion</translation>
    </message>
    <message>
        <source>%1 is the leader</source>
        <translation>%1 führt</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ProjectPreview</name>
    <message>
        <source>Connected via</source>
        <translation>Erreicht über</translation>
    </message>
    <message>
        <source>Secrets</source>
        <translation>Geheimnisse</translation>
    </message>
    <message>
        <source>O&amp;pen</source>
        <translation>&amp;Öffnen</translation>
    </message>
    <message>
        <source>Open &amp;read-only</source>
        <translation>Nur le&amp;send öffnen</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Letzte 7 Tage</translation>
    </message>
    <message>
        <source>dashed: not monitored</source>
        <translation>gestrichelt: niemand hat beobachtet</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>More</source>
        <translation>Mehr</translation>
    </message>
    <message>
        <source>More actions for this project</source>
        <translation>Mehr für dieses Projekt</translation>
    </message>
    <message>
        <source>Selected project</source>
        <translation>Das gewählte Projekt</translation>
    </message>
    <message>
        <source>File not found</source>
        <translation>Datei nicht gefunden</translation>
    </message>
    <message>
        <source>as of %1, %2</source>
        <translation>gesehen um %1, %2</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>timeline %1</source>
        <translation>Timeline %1</translation>
    </message>
    <message>
        <source>missing</source>
        <translation>nicht da</translation>
    </message>
    <message>
        <source>lag %1</source>
        <translation>Rückstand %1</translation>
    </message>
    <message>
        <source>lag unknown</source>
        <translation>Rückstand unbekannt</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>Replikas</translation>
    </message>
    <message numerus="yes">
        <source>and %n more</source>
        <translation>
            <numerusform>und %n weitere</numerusform>
            <numerusform>und %n weitere</numerusform>
        </translation>
    </message>
    <message>
        <source>etcd</source>
        <translation>etcd</translation>
    </message>
    <message numerus="yes">
        <source>%1 of %2 healthy, tolerates %n failure(s)</source>
        <translation>
            <numerusform>%1 von %2, übersteht %n Ausfall</numerusform>
            <numerusform>%1 von %2, übersteht %n Ausfälle</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2 healthy, no fault tolerance</source>
        <translation>%1 von %2, übersteht keinen Ausfall</translation>
    </message>
    <message>
        <source>%1 of %2, no quorum</source>
        <translation>%1 von %2, kein Quorum</translation>
    </message>
    <message>
        <source>Last backup</source>
        <translation>Letztes Backup</translation>
    </message>
    <message>
        <source>Restorable since</source>
        <translation>Wiederherstellbar seit</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versionen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ProjectTargets</name>
    <message>
        <source>on this page</source>
        <translation>auf dieser Seite</translation>
    </message>
    <message>
        <source>PostgreSQL parameters</source>
        <translation>Parameter von PostgreSQL</translation>
    </message>
    <message>
        <source>Passwords</source>
        <translation>Passwörter</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ProofList</name>
    <message>
        <source>Test write through %1 reached the leader %2</source>
        <translation>Über %1 auf den Leader %2 geschrieben</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>bei %1</translation>
    </message>
    <message>
        <source>at LSN %1, read back through %2 from replica %3</source>
        <translation>bei %1, und über %2 von %3 gelesen</translation>
    </message>
    <message>
        <source>Could not verify connections through the load balancer</source>
        <translation>Der Weg über den Load-Balancer ist nicht nachgewiesen</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>Kein Mitglied ist Leader</translation>
    </message>
    <message>
        <source>%1 is the leader</source>
        <translation>%1 ist Leader</translation>
    </message>
    <message>
        <source>%1 of %2 members running</source>
        <translation>%1 von %2 Mitgliedern laufen</translation>
    </message>
    <message>
        <source>%1 of %2 etcd members healthy</source>
        <translation>%1 von %2 etcd-Mitgliedern stimmen ab</translation>
    </message>
    <message>
        <source>Backups are not set up</source>
        <translation>Backups sind nicht eingerichtet</translation>
    </message>
    <message>
        <source>No WAL has been archived yet</source>
        <translation>Noch ist kein WAL archiviert</translation>
    </message>
    <message>
        <source>WAL archiving is working</source>
        <translation>WAL wird archiviert</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>No backup has been taken yet</source>
        <translation>Es gibt noch kein Backup</translation>
    </message>
    <message>
        <source>The first backup is in the repository</source>
        <translation>Das erste Backup ist im Repository</translation>
    </message>
    <message numerus="yes">
        <source>%n backups are in the repository</source>
        <translation>
            <numerusform>%n Backup ist im Repository</numerusform>
            <numerusform>%n Backups sind im Repository</numerusform>
        </translation>
    </message>
    <message>
        <source>%1, %2 stored for %3 of data, finished %4</source>
        <translation>%1, %2 von %3, beendet %4</translation>
    </message>
    <message>
        <source>Could not compare the hosts with the project again</source>
        <translation>Die Hosts ließen sich nicht erneut vergleichen</translation>
    </message>
    <message>
        <source>Final comparison: all hosts match the project</source>
        <translation>Erneut geplant: nichts mehr zu tun</translation>
    </message>
    <message>
        <source>Final comparison: changes are still pending</source>
        <translation>Erneut geplant: es ist noch etwas zu tun</translation>
    </message>
    <message>
        <source>Deployment of %1</source>
        <translation>Rollout von %1</translation>
    </message>
    <message>
        <source>Started %1, took %2</source>
        <translation>Begonnen %1, Dauer %2</translation>
    </message>
    <message>
        <source>Run log: %1</source>
        <translation>Journal: %1</translation>
    </message>
    <message>
        <source>The run log is incomplete</source>
        <translation>Der Lauf ist nicht vollständig aufgezeichnet</translation>
    </message>
    <message>
        <source>Some settings are not in effect</source>
        <translation>Nicht jede Einstellung ist wirksam</translation>
    </message>
    <message>
        <source>Could not verify that all settings are in effect</source>
        <translation>Ob jede Einstellung wirksam ist, war nicht zu sehen</translation>
    </message>
    <message>
        <source>The project’s PostgreSQL settings are in effect</source>
        <translation>PostgreSQL richtet sich nach den Einstellungen des Projekts</translation>
    </message>
    <message>
        <source>Final comparison: no deployment steps remain</source>
        <translation>Erneut geplant: Das Ausrollen hat seinen Teil getan</translation>
    </message>
    <message>
        <source>use “Restart…” in Monitor to run a rolling restart</source>
        <translation>„Neu starten…“ in Monitor startet ein Mitglied nach dem anderen neu</translation>
    </message>
    <message>
        <source>%1 hosts were checked</source>
        <translation>%1 Hosts wurden geprüft</translation>
    </message>
</context>
<context>
    <name>howdah::ui::QueryList</name>
    <message>
        <source>Share</source>
        <translation>Anteil</translation>
    </message>
    <message>
        <source>Total</source>
        <translation>Gesamt</translation>
    </message>
    <message>
        <source>Calls</source>
        <translation>Aufrufe</translation>
    </message>
    <message>
        <source>Mean</source>
        <translation>Mittel</translation>
    </message>
    <message>
        <source>Rows</source>
        <translation>Zeilen</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Wer</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>Abfrage</translation>
    </message>
    <message>
        <source>Queries, sorted by total time</source>
        <translation>Abfragen, die mit der meisten Zeit zuerst</translation>
    </message>
</context>
<context>
    <name>howdah::ui::QuestionStack</name>
    <message>
        <source>1 of %1</source>
        <translation>1 von %1</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ReachCard</name>
    <message>
        <source>Connectivity</source>
        <translation>Wer wen erreicht</translation>
    </message>
    <message>
        <source>Only problems</source>
        <translation>Nur Probleme</translation>
    </message>
    <message>
        <source>Connectivity: rows connect to columns</source>
        <translation>Wer wen erreicht: Zeilen verbinden sich zu Spalten</translation>
    </message>
    <message>
        <source>from ↓   to →</source>
        <translation>von ↓   zu →</translation>
    </message>
    <message>
        <source>ports open / ports required</source>
        <translation>Ports offen / Ports nötig</translation>
    </message>
    <message>
        <source>all required ports are open</source>
        <translation>jeder nötige Port ist offen</translation>
    </message>
    <message>
        <source>a required port is blocked</source>
        <translation>ein nötiger Port ist blockiert</translation>
    </message>
    <message>
        <source>striped: not tested yet</source>
        <translation>schraffiert: noch nicht getestet</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ReachModel</name>
    <message>
        <source>%1 repository</source>
        <translation>Repository %1</translation>
    </message>
    <message>
        <source>%1/tcp %2: %3</source>
        <translation>%1/tcp %2: %3</translation>
    </message>
    <message>
        <source>not needed</source>
        <translation>nicht nötig</translation>
    </message>
    <message>
        <source>not tested</source>
        <translation>nicht getestet</translation>
    </message>
    <message>
        <source>%1 open</source>
        <translation>%1 offen</translation>
    </message>
    <message>
        <source>%1 to itself</source>
        <translation>%1 zu sich selbst</translation>
    </message>
    <message>
        <source>%1, %2 ports open: %3</source>
        <translation>%1, %2 Ports offen: %3</translation>
    </message>
    <message>
        <source>%1 to %2: %3</source>
        <translation>%1 zu %2: %3</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
</context>
<context>
    <name>howdah::ui::RecoveryCard</name>
    <message>
        <source>A new cluster</source>
        <translation>Ein neuer Cluster</translation>
    </message>
    <message>
        <source>%1 had unsaved changes when Howdah exited.</source>
        <translation>%1 war nicht gespeichert, als Howdah endete.</translation>
    </message>
    <message>
        <source>The project was never saved to a file.</source>
        <translation>Er wurde nie in eine Datei gespeichert.</translation>
    </message>
    <message>
        <source>The project file is %1.</source>
        <translation>Seine Datei ist %1.</translation>
    </message>
    <message>
        <source>An autosaved recovery copy from %1 is available. %2</source>
        <translation>Es gibt eine Kopie von %1. %2</translation>
    </message>
    <message>
        <source>Open recovery copy</source>
        <translation>Kopie öffnen</translation>
    </message>
    <message>
        <source>Discard</source>
        <translation>Verwerfen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::RecoveryCopy</name>
    <message>
        <source>Could not write the recovery copy %1: %2.</source>
        <translation>Die Wiederherstellungskopie %1 lässt sich nicht schreiben: %2.</translation>
    </message>
    <message>
        <source>Save the project now. Unsaved changes will be lost if Howdah exits.</source>
        <translation>Speichern Sie das Projekt; was nicht gespeichert ist, geht verloren, wenn das Programm endet.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::RecoveryDialog</name>
    <message>
        <source>Planned steps</source>
        <translation>Was getan würde, in dieser Reihenfolge</translation>
    </message>
    <message>
        <source>Check &amp;again</source>
        <translation>N&amp;och einmal lesen</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>&amp;Recover</source>
        <translation>Wieder a&amp;nfahren</translation>
    </message>
    <message>
        <source>Recover: %1</source>
        <translation>Wiederanlauf: %1</translation>
    </message>
    <message>
        <source>Findings</source>
        <translation>Was gefunden wurde</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Inspecting all hosts without making changes…</source>
        <translation>Es wird gelesen, was jeder Host noch hat; nichts wird geändert…</translation>
    </message>
    <message>
        <source>Could not inspect any host.</source>
        <translation>Kein Host konnte gelesen werden.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>You will lose %1. Type %2 to confirm:</source>
        <translation>Aufgegeben wird: %1. Zum Erlauben %2 eintippen:</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ReinitializeDialog</name>
    <message>
        <source>Reinitialize</source>
        <translation>Neu aufbauen</translation>
    </message>
    <message>
        <source>Reinitialize: %1</source>
        <translation>Neu aufbauen: %1</translation>
    </message>
    <message>
        <source>Backup repository, falling back to the leader</source>
        <translation>Backup-Repository, sonst Leader</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Copy &amp;from</source>
        <translation>K&amp;opieren von</translation>
    </message>
    <message>
        <source>Keep in a renamed directory</source>
        <translation>Behalten, unter anderem Namen</translation>
    </message>
    <message>
        <source>Overwrite (faster, needs no extra disk space)</source>
        <translation>Überschreiben: schneller, braucht keinen Platz</translation>
    </message>
    <message>
        <source>&amp;Old data</source>
        <translation>&amp;Alte Daten</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ReportWindow</name>
    <message>
        <source>Save as &amp;HTML…</source>
        <translation>Als &amp;HTML speichern…</translation>
    </message>
    <message>
        <source>Save as &amp;PDF…</source>
        <translation>Als &amp;PDF speichern…</translation>
    </message>
    <message>
        <source>Audit report: %1</source>
        <translation>Bericht über %1</translation>
    </message>
    <message>
        <source>Last %1 days</source>
        <translation>Die letzten %1 Tage</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>Querying the hosts…</source>
        <translation>Die Hosts werden gefragt…</translation>
    </message>
    <message>
        <source>Save report</source>
        <translation>Bericht speichern</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>%1 gespeichert</translation>
    </message>
    <message>
        <source>Could not write %1: %2. Choose another location.</source>
        <translation>%1 ließ sich nicht schreiben: %2. Wählen Sie einen anderen Ort.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::RepositoryCard</name>
    <message>
        <source>Backups</source>
        <translation>Backups</translation>
    </message>
</context>
<context>
    <name>howdah::ui::RestartDialog</name>
    <message>
        <source>&amp;Restart</source>
        <translation>&amp;Neu starten</translation>
    </message>
    <message>
        <source>&amp;Only if a restart is pending at that time</source>
        <translation>Nur, wenn &amp;dann ein Neustart aussteht</translation>
    </message>
    <message>
        <source>Restart: %1</source>
        <translation>Neustart: %1</translation>
    </message>
    <message>
        <source>&amp;Schedule restart</source>
        <translation>Neustart &amp;planen</translation>
    </message>
    <message>
        <source>Only %1</source>
        <translation>%1 allein</translation>
    </message>
    <message>
        <source>All replicas (rolling restart)</source>
        <translation>Alle Replikas, eine nach der anderen</translation>
    </message>
    <message>
        <source>All members (rolling restart)</source>
        <translation>Alle Mitglieder, eines nach dem anderen</translation>
    </message>
    <message>
        <source>&amp;What to restart</source>
        <translation>&amp;Welche</translation>
    </message>
    <message>
        <source>Restart time</source>
        <translation>Zeit des Neustarts</translation>
    </message>
</context>
<context>
    <name>howdah::ui::RestoreDialog</name>
    <message>
        <source>&amp;Restore</source>
        <translation>&amp;Wiederherstellen</translation>
    </message>
    <message>
        <source>Point-in-time recovery: %1</source>
        <translation>Wiederherstellen: %1</translation>
    </message>
    <message>
        <source>Restore to a separate directory &amp;only; do not change the cluster</source>
        <translation>&amp;Nur eine Kopie neben den Daten; der Cluster bleibt, wie er ist</translation>
    </message>
    <message>
        <source>Host with the most free space</source>
        <translation>Wer am meisten Platz hat</translation>
    </message>
    <message>
        <source>Target ti&amp;me</source>
        <translation>&amp;Zeitpunkt</translation>
    </message>
    <message>
        <source>Restore o&amp;n</source>
        <translation>Kopie a&amp;uf</translation>
    </message>
    <message>
        <source>Target time</source>
        <translation>Zeitpunkt</translation>
    </message>
    <message>
        <source>Enter the recovery target time.</source>
        <translation>Zu welchem Zeitpunkt?</translation>
    </message>
    <message>
        <source>The recovery target is %1 ago, %2 before the last backup.</source>
        <translation>Das war vor %1, %2 vor dem letzten Backup.</translation>
    </message>
    <message>
        <source>The recovery target is %1 ago, %2 after the last backup.</source>
        <translation>Das war vor %1, %2 nach dem letzten Backup.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ReviewPage</name>
    <message>
        <source>Review</source>
        <translation>Prüfen</translation>
    </message>
    <message>
        <source>E&amp;xport plan…</source>
        <translation>Plan e&amp;xportieren…</translation>
    </message>
    <message>
        <source>Filter</source>
        <translation>Filter</translation>
    </message>
    <message>
        <source>Before you deploy</source>
        <translation>Vor dem Ausrollen</translation>
    </message>
    <message>
        <source>A deployment is running.</source>
        <translation>Ein Rollout läuft.</translation>
    </message>
    <message>
        <source>The project has no hosts yet.</source>
        <translation>Das Projekt hat noch keine Hosts.</translation>
    </message>
    <message>
        <source>The project has problems. Fix them first.</source>
        <translation>Der Entwurf hat Probleme; diese zuerst lösen.</translation>
    </message>
    <message>
        <source>The secrets are unavailable.</source>
        <translation>Geheimnisse sind nicht geöffnet.</translation>
    </message>
    <message>
        <source>Secrets are missing; see “Before you deploy”.</source>
        <translation>Geheimnisse fehlen; siehe „Vor dem Ausrollen“.</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Compare a&amp;gain</source>
        <translation>Erneut ver&amp;gleichen</translation>
    </message>
    <message>
        <source>Re&amp;peat verification</source>
        <translation>E&amp;rneut nachweisen</translation>
    </message>
    <message>
        <source>De&amp;ploy…</source>
        <translation>Aus&amp;rollen…</translation>
    </message>
    <message>
        <source>%1 of %2 hosts responded</source>
        <translation>%1 von %2 Hosts antworteten</translation>
    </message>
    <message>
        <source>waiting for %1.</source>
        <translation>wartet auf %1.</translation>
    </message>
    <message>
        <source>Comparing the project with the hosts. %1</source>
        <translation>Der Entwurf wird mit den Hosts verglichen. %1</translation>
    </message>
    <message>
        <source>Nothing to do: %1 hosts match the project.</source>
        <translation>Nichts zu tun: %1 Hosts entsprechen dem Entwurf.</translation>
    </message>
    <message>
        <source>Compare again before you deploy.</source>
        <translation>Vor dem Ausrollen erneut vergleichen.</translation>
    </message>
    <message>
        <source>Nothing to do.</source>
        <translation>Nichts zu tun.</translation>
    </message>
    <message>
        <source>Select an entry on the left. Ctrl+click shows a second one below.</source>
        <translation>Links einen Eintrag wählen. Strg und ein Klick zeigen einen zweiten darunter.</translation>
    </message>
    <message>
        <source>Export the plan</source>
        <translation>Plan exportieren</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>Text (*.txt)</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>%1 gespeichert</translation>
    </message>
    <message>
        <source>Could not write %1: %2</source>
        <translation>%1 ließ sich nicht schreiben: %2</translation>
    </message>
    <message>
        <source>You can stop at any time and resume later.</source>
        <translation>Anhalten geht jederzeit, Fortsetzen später auch.</translation>
    </message>
    <message>
        <source>Deploy and erase 1 disk</source>
        <translation>Ausrollen und 1 Platte löschen</translation>
    </message>
    <message numerus="yes">
        <source>Deploy and erase %n disks</source>
        <translation>
            <numerusform>Ausrollen und %n Platte löschen</numerusform>
            <numerusform>Ausrollen und %n Platten löschen</numerusform>
        </translation>
    </message>
    <message>
        <source>This cannot be undone. It erases %1</source>
        <translation>Das lässt sich nicht rückgängig machen. Gelöscht wird %1</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Deploy %1 now?</source>
        <translation>%1 jetzt ausrollen?</translation>
    </message>
    <message>
        <source>Compare the project with the hosts to preview all changes. The hosts are not modified.</source>
        <translation>Der Vergleich des Entwurfs mit den Hosts zeigt jede Änderung. Er ändert nichts.</translation>
    </message>
    <message>
        <source>Deplo&amp;y now</source>
        <translation>&amp;Jetzt ausrollen</translation>
    </message>
    <message>
        <source>Comp&amp;are</source>
        <translation>Ver&amp;gleichen</translation>
    </message>
    <message>
        <source>Cannot deploy yet: see “Before you deploy”.</source>
        <translation>Noch lässt sich nichts ausrollen; siehe, was im Weg steht.</translation>
    </message>
    <message>
        <source>about %1</source>
        <translation>etwa %1</translation>
    </message>
    <message>
        <source>Click “Compare” to list every file and command before anything is changed.</source>
        <translation>„Vergleichen“ zeigt hier jede Datei und jeden Befehl, bevor etwas geändert wird.</translation>
    </message>
    <message>
        <source>Nothing matches the filter.</source>
        <translation>Nichts passt zum Filter.</translation>
    </message>
    <message>
        <source>There is no plan.</source>
        <translation>Es gibt keinen Plan.</translation>
    </message>
    <message>
        <source>Type %1 to confirm:</source>
        <translation>Zum Erlauben %1 eintippen:</translation>
    </message>
    <message>
        <source>Follow or stop the deployment on the Deploy page.</source>
        <translation>Die Seite „Ausrollen“ zeigt, wie weit er ist, und kann ihn anhalten.</translation>
    </message>
    <message>
        <source>Go to Deploy</source>
        <translation>Zu „Ausrollen“</translation>
    </message>
    <message>
        <source>The hosts are being changed. Compare again when the deployment has finished.</source>
        <translation>Die Hosts werden gerade geändert. Danach lassen sie sich wieder vergleichen.</translation>
    </message>
    <message>
        <source>Deploy and accept the loss</source>
        <translation>Ausrollen und Verlust akzeptieren</translation>
    </message>
    <message>
        <source>S&amp;ummary</source>
        <translation>Übers&amp;icht</translation>
    </message>
    <message>
        <source>F&amp;iles and commands</source>
        <translation>Dat&amp;eien und Befehle</translation>
    </message>
    <message>
        <source>Filter files and commands</source>
        <translation>Dateien und Befehle filtern</translation>
    </message>
    <message>
        <source>Files and commands</source>
        <translation>Dateien und Befehle</translation>
    </message>
    <message>
        <source>This is the deployment plan. Nothing has been changed yet.</source>
        <translation>Das geschieht beim Ausrollen. Noch wurde nichts geändert.</translation>
    </message>
    <message numerus="yes">
        <source>%n more in the summary</source>
        <translation>
            <numerusform>%n weiterer Eintrag in der Übersicht</numerusform>
            <numerusform>%n weitere Einträge in der Übersicht</numerusform>
        </translation>
    </message>
    <message>
        <source>Comparing the project with the hosts…</source>
        <translation>Das Projekt wird mit den Hosts verglichen…</translation>
    </message>
    <message>
        <source>The project has not been compared with the hosts yet.</source>
        <translation>Das Projekt wurde noch nicht mit den Hosts verglichen.</translation>
    </message>
    <message>
        <source>There is no plan; see “Before you deploy”.</source>
        <translation>Es gibt keinen Plan; siehe „Vor dem Ausrollen“.</translation>
    </message>
    <message numerus="yes">
        <source>%n step(s)</source>
        <translation>
            <numerusform>%n Schritt</numerusform>
            <numerusform>%n Schritte</numerusform>
        </translation>
    </message>
    <message>
        <source>compared at %1</source>
        <translation>verglichen: %1</translation>
    </message>
    <message>
        <source>Plan</source>
        <translation>Plan</translation>
    </message>
</context>
<context>
    <name>howdah::ui::RoleField</name>
    <message>
        <source>%1 is an etcd member</source>
        <translation>%1 stimmt in etcd ab</translation>
    </message>
    <message>
        <source>%1 is a load balancer</source>
        <translation>%1 ist ein Load-Balancer</translation>
    </message>
    <message>
        <source>Choose the etcd members</source>
        <translation>etcd-Mitglieder wählen</translation>
    </message>
    <message>
        <source>Choose the load balancers</source>
        <translation>Load-Balancer wählen</translation>
    </message>
    <message>
        <source>No load balancer: clients must find the leader themselves.</source>
        <translation>Keiner: Clients finden den Leader selbst.</translation>
    </message>
    <message numerus="yes">
        <source>%n load balancer(s); clients should list them all.</source>
        <translation>
            <numerusform>%n Load-Balancer; Clients nennen ihn.</numerusform>
            <numerusform>%n Load-Balancer; Clients nennen alle.</numerusform>
        </translation>
    </message>
    <message>
        <source>No etcd members.</source>
        <translation>Niemand stimmt ab.</translation>
    </message>
    <message numerus="yes">
        <source>%n member(s)</source>
        <translation>
            <numerusform>%n Mitglied</numerusform>
            <numerusform>%n Mitglieder</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: tolerates no failures.</source>
        <translation>%1: übersteht keinen Ausfall.</translation>
    </message>
    <message numerus="yes">
        <source>%1: tolerates %n failure(s).</source>
        <translation>
            <numerusform>%1: übersteht %n Ausfall.</numerusform>
            <numerusform>%1: übersteht %n Ausfälle.</numerusform>
        </translation>
    </message>
    <message>
        <source>One load balancer is a single point of failure.</source>
        <translation>Einer: fällt er aus, dann auch jede Verbindung über ihn.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::RunLogs</name>
    <message>
        <source>Show logs</source>
        <translation>Logs anzeigen</translation>
    </message>
    <message>
        <source>Open run log</source>
        <translation>Ausführungsprotokoll öffnen</translation>
    </message>
    <message>
        <source>The run log is incomplete: %1</source>
        <translation>Das Ausführungsprotokoll ist unvollständig: %1</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ScalingText</name>
    <message>
        <source>The cluster has no leader</source>
        <translation>Der Cluster hat keinen Leader</translation>
    </message>
    <message>
        <source>A new host can only join a running cluster. Wait for the failover, or use Cluster &gt; Failover or Cluster &gt; Recover.</source>
        <translation>Ein neuer Host kann nur einem laufenden Cluster beitreten. Warten Sie auf den Failover, oder wählen Sie Cluster &gt; Failover oder Cluster &gt; Wiederanlauf.</translation>
    </message>
    <message>
        <source>%1 is the only PostgreSQL host</source>
        <translation>%1 ist der einzige PostgreSQL-Host</translation>
    </message>
    <message>
        <source>Add a replica, switch over to it, and then replace %1.</source>
        <translation>Fügen Sie eine Replika hinzu, machen Sie sie per Switchover zum Leader und ersetzen Sie dann %1.</translation>
    </message>
    <message>
        <source>%1 is unreachable, but still holds the leader lock</source>
        <translation>%1 ist nicht erreichbar, hält aber noch die Leader-Sperre</translation>
    </message>
    <message>
        <source>Wait until Patroni has promoted another member. If the cluster is paused, use Cluster &gt; Failover.</source>
        <translation>Warten Sie, bis Patroni ein anderes Mitglied zum Leader gemacht hat. Ist der Cluster pausiert, wählen Sie Cluster &gt; Failover.</translation>
    </message>
    <message>
        <source>%1 is the leader</source>
        <translation>%1 ist der Leader</translation>
    </message>
    <message>
        <source>Switch over to another member, and then replace %1.</source>
        <translation>Führen Sie einen Switchover zu einem anderen Mitglied aus und ersetzen Sie dann %1.</translation>
    </message>
    <message>
        <source>etcd cannot run without %1</source>
        <translation>etcd kann ohne %1 nicht laufen</translation>
    </message>
    <message>
        <source>Assign the etcd role to three hosts in Set up &gt; Hosts and deploy. Then replace %1.</source>
        <translation>Geben Sie unter Einrichten &gt; Hosts drei Hosts die Rolle etcd und rollen Sie aus. Ersetzen Sie dann %1.</translation>
    </message>
    <message>
        <source>etcd would have no quorum without %1</source>
        <translation>etcd hätte ohne %1 kein Quorum</translation>
    </message>
    <message>
        <source>Start the other etcd members first. If they are lost, use Cluster &gt; Recover.</source>
        <translation>Starten Sie zuerst die anderen etcd-Mitglieder. Sind sie verloren, wählen Sie Cluster &gt; Wiederanlauf.</translation>
    </message>
    <message>
        <source>Patroni still lists %1 as a member</source>
        <translation>Patroni führt %1 noch als Mitglied</translation>
    </message>
    <message>
        <source>This message disappears within %1 s after Patroni stops on that host.</source>
        <translation>Diese Meldung verschwindet spätestens %1 s, nachdem Patroni dort beendet wurde.</translation>
    </message>
    <message>
        <source>If %1 is still running, run this command on it.</source>
        <translation>Falls %1 noch läuft, führen Sie dort diesen Befehl aus.</translation>
    </message>
    <message>
        <source>The cluster is paused</source>
        <translation>Der Cluster ist pausiert</translation>
    </message>
    <message>
        <source>Patroni does not create replicas while it is paused. Use Cluster &gt; Resume first.</source>
        <translation>Während der Pause legt Patroni keine Replikas an. Wählen Sie zuerst Cluster &gt; Fortsetzen.</translation>
    </message>
    <message>
        <source>The new host gets the roles of %1. Howdah removes %1 from the project and deletes nothing on it. Shut it down after the deployment.</source>
        <translation>Der neue Host erhält die Rollen von %1. Howdah entfernt %1 aus dem Projekt und löscht dort nichts. Fahren Sie ihn nach dem Ausrollen herunter.</translation>
    </message>
    <message>
        <source>Connections through %1 stop working during the deployment. Point clients, or their DNS name, to the new address.</source>
        <translation>Verbindungen über %1 funktionieren ab dem Ausrollen nicht mehr. Stellen Sie die Clients oder ihren DNS-Namen auf die neue Adresse um.</translation>
    </message>
    <message>
        <source>The new host copies the cluster&apos;s data and becomes a streaming replica. It does not become an etcd member.</source>
        <translation>Der neue Host kopiert die Daten des Clusters und wird eine Streaming-Replika. Er wird kein etcd-Mitglied.</translation>
    </message>
    <message>
        <source>Unreachable: %1. A deployment requires every host of the project to be reachable.</source>
        <translation>Nicht erreichbar: %1. Zum Ausrollen müssen alle Hosts des Projekts erreichbar sein.</translation>
    </message>
    <message>
        <source>Nothing is mounted at %1 on %2</source>
        <translation>Auf %2 ist unter %1 nichts eingehängt</translation>
    </message>
    <message>
        <source>Mount a file system at that path, and check the host again.</source>
        <translation>Hängen Sie dort ein Dateisystem ein und prüfen Sie den Host erneut.</translation>
    </message>
    <message>
        <source>%1 is the address of %2</source>
        <translation>%1 ist die Adresse von %2</translation>
    </message>
    <message>
        <source>Enter the address of the new host. If %1 was reinstalled, do not replace it: open Review and deploy.</source>
        <translation>Geben Sie die Adresse des neuen Hosts ein. Wurde %1 neu installiert, ersetzen Sie ihn nicht: Öffnen Sie „Prüfen“ und rollen Sie aus.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ScheduleField</name>
    <message>
        <source>Never</source>
        <translation>Nie</translation>
    </message>
    <message>
        <source>Daily</source>
        <translation>Täglich</translation>
    </message>
    <message>
        <source>Monday to Saturday</source>
        <translation>Montag bis Samstag</translation>
    </message>
    <message>
        <source>Weekly</source>
        <translation>Wöchentlich</translation>
    </message>
    <message>
        <source>Monthly</source>
        <translation>Monatlich</translation>
    </message>
    <message>
        <source>Custom (OnCalendar)</source>
        <translation>Wie systemd es schreibt</translation>
    </message>
    <message>
        <source>Day of the week</source>
        <translation>Wochentag</translation>
    </message>
    <message>
        <source>Time of day on the hosts</source>
        <translation>Uhrzeit auf den Hosts</translation>
    </message>
    <message>
        <source>Calendar event</source>
        <translation>Kalenderereignis</translation>
    </message>
    <message>
        <source>No schedule; manual backups only.</source>
        <translation>Nicht von selbst; nur wenn jemand es startet.</translation>
    </message>
    <message>
        <source>To check this schedule, run: systemd-analyze calendar &quot;%1&quot;</source>
        <translation>systemd sagt, was das heißt: systemd-analyze calendar &quot;%1&quot;</translation>
    </message>
    <message>
        <source>Runs %1 (host time).</source>
        <translation>Läuft %1, nach der Uhr der Hosts.</translation>
    </message>
    <message>
        <source>Runs %1 (host time). OnCalendar: %2</source>
        <translation>Läuft %1, nach der Uhr der Hosts; geschrieben als %2</translation>
    </message>
</context>
<context>
    <name>howdah::ui::SecretCard</name>
    <message>
        <source>Continue</source>
        <translation>Verwenden</translation>
    </message>
    <message>
        <source>Skip</source>
        <translation>Ohne fortfahren</translation>
    </message>
    <message>
        <source>%1 requires the %2.</source>
        <translation>%1 fragt nach: %2.</translation>
    </message>
    <message>
        <source>%1  ·  question %2</source>
        <translation>%1  ·  Frage %2</translation>
    </message>
    <message>
        <source>Your input is kept in memory while this window is open and is never written to the project file.</source>
        <translation>Es bleibt im Speicher, solange dieses Fenster offen ist, und steht nie in der Projektdatei.</translation>
    </message>
    <message>
        <source>Use another user or key…</source>
        <translation>Anderer Benutzer oder Schlüssel …</translation>
    </message>
</context>
<context>
    <name>howdah::ui::SecretField</name>
    <message>
        <source>The secrets are locked.</source>
        <translation>Die Geheimnisse sind gesperrt.</translation>
    </message>
    <message>
        <source>Show the value</source>
        <translation>Wert anzeigen</translation>
    </message>
    <message>
        <source>Show the value (F8)</source>
        <translation>Wert anzeigen (F8)</translation>
    </message>
    <message>
        <source>Stored with the secrets, not in the project file.</source>
        <translation>Bei den Geheimnissen gespeichert, nicht in der Projektdatei.</translation>
    </message>
    <message>
        <source>Required</source>
        <translation>Erforderlich</translation>
    </message>
</context>
<context>
    <name>howdah::ui::SecretsDialog</name>
    <message>
        <source>The secret store is busy</source>
        <translation>Der Speicher der Geheimnisse ist beschäftigt</translation>
    </message>
    <message>
        <source>Wait, or answer the keychain&apos;s prompt.</source>
        <translation>Warten Sie, oder beantworten Sie die Abfrage des Schlüsselbunds.</translation>
    </message>
    <message>
        <source>The secret store cannot be written, so new secrets would be lost</source>
        <translation>Der Speicher der Geheimnisse ist nicht beschreibbar; neue Geheimnisse gingen verloren</translation>
    </message>
    <message>
        <source>Close this dialog, unlock or repair the secret store, then try again.</source>
        <translation>Schließen Sie diesen Dialog, entsperren oder reparieren Sie den Speicher, und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>The project has problems</source>
        <translation>Das Projekt enthält Fehler</translation>
    </message>
    <message>
        <source>Fix the problems listed on the Review page first.</source>
        <translation>Die Seite „Prüfen“ listet sie auf. Beheben Sie sie zuerst.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ServiceDialog</name>
    <message>
        <source>Patroni and PostgreSQL</source>
        <translation>Patroni und PostgreSQL</translation>
    </message>
    <message>
        <source>etcd</source>
        <translation>etcd</translation>
    </message>
    <message>
        <source>HAProxy</source>
        <translation>HAProxy</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>&amp;Anhalten</translation>
    </message>
    <message>
        <source>St&amp;op</source>
        <translation>Anha&amp;lten</translation>
    </message>
    <message>
        <source>St&amp;art</source>
        <translation>Starte&amp;n</translation>
    </message>
    <message>
        <source>Services: %1</source>
        <translation>Dienste: %1</translation>
    </message>
    <message>
        <source>Ser&amp;vice</source>
        <translation>&amp;Dienst</translation>
    </message>
    <message>
        <source>Action</source>
        <translation>Auftrag</translation>
    </message>
    <message>
        <source>&amp;Start</source>
        <translation>&amp;Starten</translation>
    </message>
</context>
<context>
    <name>howdah::ui::SessionTree</name>
    <message>
        <source>from %1</source>
        <translation>von %1</translation>
    </message>
    <message>
        <source>vacuum cannot remove rows deleted in the last %1 transactions</source>
        <translation>Vacuum lässt stehen, was in den letzten %1 Transaktionen gelöscht wurde</translation>
    </message>
    <message>
        <source>Session</source>
        <translation>Sitzung</translation>
    </message>
    <message>
        <source>State</source>
        <translation>Status</translation>
    </message>
    <message>
        <source>Duration</source>
        <translation>Seit</translation>
    </message>
    <message>
        <source>Waiting for</source>
        <translation>Wartet auf</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>Abfrage</translation>
    </message>
    <message>
        <source>Sessions, blocking sessions first</source>
        <translation>Sitzungen, zuerst die, auf die andere warten</translation>
    </message>
</context>
<context>
    <name>howdah::ui::SettingsDialog</name>
    <message>
        <source>System default</source>
        <translation>Wie der Desktop</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>%1 % (system default)</source>
        <translation>%1 % (wie der Desktop)</translation>
    </message>
    <message>
        <source>Light</source>
        <translation>Hell</translation>
    </message>
    <message>
        <source>Dark</source>
        <translation>Dunkel</translation>
    </message>
    <message>
        <source>Local time</source>
        <translation>Zeit dieses Rechners</translation>
    </message>
    <message>
        <source>UTC</source>
        <translation>UTC</translation>
    </message>
    <message>
        <source>Notify me of &amp;problems and finished operations while in the background</source>
        <translation>&amp;Probleme und fertige Arbeit melden, während ich woanders bin</translation>
    </message>
    <message>
        <source>Settings</source>
        <translation>Einstellungen</translation>
    </message>
    <message>
        <source>&amp;Theme</source>
        <translation>&amp;Farbschema</translation>
    </message>
    <message>
        <source>&amp;Language</source>
        <translation>&amp;Sprache</translation>
    </message>
    <message>
        <source>Text &amp;size</source>
        <translation>Schrift&amp;größe</translation>
    </message>
    <message>
        <source>T&amp;ime zone</source>
        <translation>&amp;Zeiten</translation>
    </message>
    <message>
        <source>Desktop</source>
        <translation>Desktop</translation>
    </message>
    <message>
        <source>Changes to the language, text size and time zone take effect after you restart Howdah.</source>
        <translation>Sprache, Schriftgröße und Zeiten ändern sich, wenn Howdah neu gestartet wird.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::SetupView</name>
    <message>
        <source>Bac&amp;k</source>
        <translation>&amp;Zurück</translation>
    </message>
    <message>
        <source>Bac&amp;k: %1</source>
        <translation>&amp;Zurück: %1</translation>
    </message>
    <message>
        <source>&amp;Next: %1</source>
        <translation>&amp;Weiter: %1</translation>
    </message>
    <message>
        <source>&amp;Next</source>
        <translation>&amp;Weiter</translation>
    </message>
</context>
<context>
    <name>howdah::ui::SizeField</name>
    <message>
        <source>Unit</source>
        <translation>Einheit</translation>
    </message>
</context>
<context>
    <name>howdah::ui::SshForm</name>
    <message>
        <source>Address that other members use, if different.</source>
        <translation>Wo die Mitglieder ihn erreichen, falls anderswo.</translation>
    </message>
    <message>
        <source>Change SSH access</source>
        <translation>SSH-Zugang ändern</translation>
    </message>
    <message>
        <source>Private key</source>
        <translation>Privater Schlüssel</translation>
    </message>
    <message>
        <source>%1 (default)</source>
        <translation>%1, wie alle Hosts</translation>
    </message>
    <message>
        <source>SSH agent or ~/.ssh/config</source>
        <translation>Agent, oder ~/.ssh/config</translation>
    </message>
    <message>
        <source>as in ~/.ssh/config</source>
        <translation>wie in ~/.ssh/config</translation>
    </message>
    <message>
        <source>Browse…</source>
        <translation>Auswählen…</translation>
    </message>
    <message>
        <source>Cluster address</source>
        <translation>Adresse im Netzwerk</translation>
    </message>
    <message>
        <source>Hosts, SSH and options</source>
        <translation>Hosts, SSH und Optionen</translation>
    </message>
    <message>
        <source>User</source>
        <translation>Benutzer</translation>
    </message>
    <message>
        <source>Port</source>
        <translation>Port</translation>
    </message>
    <message>
        <source>Key file</source>
        <translation>Schlüsseldatei</translation>
    </message>
    <message>
        <source>Jump host</source>
        <translation>Sprung-Host</translation>
    </message>
    <message>
        <source>Only for %1</source>
        <translation>Nur für %1</translation>
    </message>
</context>
<context>
    <name>howdah::ui::StartActions</name>
    <message>
        <source>&amp;New cluster…</source>
        <translation>&amp;Neuer Cluster…</translation>
    </message>
    <message>
        <source>Configure a cluster step by step. No host is changed until you click Deploy.</source>
        <translation>Schritt für Schritt entwerfen. Vor „Ausrollen“ läuft nichts auf einem Host.</translation>
    </message>
    <message>
        <source>Tr&amp;y on this computer…</source>
        <translation>Auf diesem &amp;Rechner testen…</translation>
    </message>
    <message>
        <source>Run a small, disposable cluster in a local lab</source>
        <translation>Lokales Lab: ein kleiner Cluster, der nur hier lebt und sich wieder entfernen lässt</translation>
    </message>
    <message>
        <source>Highly available PostgreSQL clusters</source>
        <translation>PostgreSQL-Cluster, die nicht ausfallen</translation>
    </message>
    <message>
        <source>&amp;Open project…</source>
        <translation>Projekt ö&amp;ffnen…</translation>
    </message>
    <message>
        <source>A .howdah file on this computer</source>
        <translation>Eine .howdah-Datei von diesem Rechner</translation>
    </message>
    <message>
        <source>Connect to a r&amp;unning cluster…</source>
        <translation>Mit laufendem Cluster &amp;verbinden…</translation>
    </message>
    <message>
        <source>Needs the address of one Patroni member. Opens read-only.</source>
        <translation>Ein Patroni-Mitglied genügt. Beginnt nur lesend.</translation>
    </message>
    <message>
        <source>Projects are files on this computer. Secrets are stored in the keychain or an encrypted file. Howdah connects only to the hosts and repositories you specify. No telemetry.</source>
        <translation>Projekte bleiben in Dateien auf diesem Rechner, ihre Geheimnisse im Schlüsselbund oder versiegelt. Howdah spricht nur mit den genannten Hosts und Repositorys. Keine Telemetrie.</translation>
    </message>
    <message>
        <source>&amp;Import an inventory or patroni.yml…</source>
        <translation>Inventory oder patroni.yml &amp;importieren…</translation>
    </message>
    <message>
        <source>From Ansible, Autobase or Pigsty. Review the result before a project is created.</source>
        <translation>Von Ansible, autobase oder pigsty. Was übernommen wird, ist zu sehen, bevor ein Projekt entsteht.</translation>
    </message>
    <message>
        <source>Adop&amp;t a server…</source>
        <translation>Post&amp;greSQL übernehmen…</translation>
    </message>
    <message>
        <source>Keeps the existing data. Needs one PostgreSQL restart.</source>
        <translation>Mit seinen Daten, in einem Neustart</translation>
    </message>
</context>
<context>
    <name>howdah::ui::StartFlow</name>
    <message>
        <source>Locate %1</source>
        <translation>Wo ist %1 jetzt?</translation>
    </message>
    <message>
        <source>Howdah projects (*.howdah)</source>
        <translation>Howdah-Projekte (*.howdah)</translation>
    </message>
</context>
<context>
    <name>howdah::ui::StartPage</name>
    <message>
        <source>Showing the last known status. No host is contacted until you open a project or click “Check all now”.</source>
        <translation>Gezeigt ist, was dieser Rechner zuletzt sah. Verbunden wird erst beim Öffnen eines Projekts oder mit „Alle jetzt prüfen“.</translation>
    </message>
    <message>
        <source>Un&amp;do</source>
        <translation>Rück&amp;gängig</translation>
    </message>
    <message>
        <source>Start</source>
        <translation>Start</translation>
    </message>
    <message>
        <source>Filter by name or host</source>
        <translation>Name oder Host suchen</translation>
    </message>
    <message>
        <source>Filter recent projects</source>
        <translation>Letzte Projekte filtern</translation>
    </message>
    <message>
        <source>Recent projects</source>
        <translation>Letzte Projekte</translation>
    </message>
    <message>
        <source>No projects yet. You need three hosts for a first cluster, or you can use the local lab.</source>
        <translation>Noch keine Projekte. Ein erster Cluster braucht drei Hosts, oder gar keinen mit dem lokalen Lab.</translation>
    </message>
    <message>
        <source>Try on this computer…</source>
        <translation>Auf diesem Rechner testen…</translation>
    </message>
    <message>
        <source>Locate…</source>
        <translation>Suchen…</translation>
    </message>
    <message>
        <source>Open</source>
        <translation>Öffnen</translation>
    </message>
    <message>
        <source>Open read-only</source>
        <translation>Nur lesend öffnen</translation>
    </message>
    <message>
        <source>Copy path</source>
        <translation>Pfad kopieren</translation>
    </message>
    <message>
        <source>Remove from list</source>
        <translation>Aus Liste entfernen</translation>
    </message>
    <message>
        <source>No project name or host contains “%1”.</source>
        <translation>Kein Projekt hier hat einen Namen oder Host mit „%1“.</translation>
    </message>
    <message>
        <source>Stop checking</source>
        <translation>Prüfung anhalten</translation>
    </message>
    <message>
        <source>Check &amp;all now</source>
        <translation>A&amp;lle jetzt prüfen</translation>
    </message>
    <message>
        <source>%1 was removed from the list. The project file was not deleted.</source>
        <translation>%1 wurde aus dieser Liste entfernt. Die Datei ist noch da.</translation>
    </message>
    <message>
        <source>While this page is open, up to %1 previously contacted clusters are checked every minute. The checks are read-only.</source>
        <translation>Schon einmal gesehene Cluster werden jede Minute abgefragt, solange diese Seite zu sehen ist, die ersten %1 davon. Das ändert nichts an ihnen.</translation>
    </message>
    <message>
        <source>Production cluster</source>
        <translation>Produktions-Cluster</translation>
    </message>
</context>
<context>
    <name>howdah::ui::StepBar</name>
    <message>
        <source>Progress</source>
        <translation>Fortschritt</translation>
    </message>
    <message>
        <source>%1 of %2 steps done, %3 failed</source>
        <translation>%1 von %2 Schritten fertig, %3 fehlgeschlagen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::StepBrowser</name>
    <message>
        <source>Steps and commands</source>
        <translation>Schritte und Befehle</translation>
    </message>
</context>
<context>
    <name>howdah::ui::StepRail</name>
    <message>
        <source>Steps</source>
        <translation>Schritte</translation>
    </message>
</context>
<context>
    <name>howdah::ui::SwitchoverDialog</name>
    <message>
        <source>Switchover: %1</source>
        <translation>Switchover: %1</translation>
    </message>
    <message>
        <source>Switch over</source>
        <translation>Switchover</translation>
    </message>
    <message>
        <source>&amp;Schedule for %1</source>
        <translation>Auf %1 &amp;planen</translation>
    </message>
    <message>
        <source>later</source>
        <translation>später</translation>
    </message>
    <message>
        <source>&amp;Switch over</source>
        <translation>&amp;Switchover</translation>
    </message>
    <message>
        <source>&amp;Switch over to %1</source>
        <translation>&amp;Switchover auf %1</translation>
    </message>
    <message>
        <source>Write downtime</source>
        <translation>Kein Schreiben</translation>
    </message>
    <message>
        <source>about %1 to %2 s</source>
        <translation>für etwa %1 bis %2 s</translation>
    </message>
    <message>
        <source>Data loss</source>
        <translation>Datenverlust</translation>
    </message>
    <message>
        <source>no data is lost: %1 stops only after %2 has received all WAL</source>
        <translation>keiner: %1 stoppt, wenn %2 dessen ganzes WAL hat</translation>
    </message>
    <message>
        <source>the new leader</source>
        <translation>der neue Leader</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Backups</translation>
    </message>
    <message>
        <source>not configured</source>
        <translation>es gibt keine</translation>
    </message>
    <message>
        <source>continue on the new timeline</source>
        <translation>gehen weiter, auf der nächsten Timeline</translation>
    </message>
    <message>
        <source>Which member should become the leader?</source>
        <translation>Welches Mitglied soll Leader werden?</translation>
    </message>
    <message>
        <source>The cluster has no leader.</source>
        <translation>Es gibt jetzt keinen Leader.</translation>
    </message>
    <message>
        <source>Current leader: %1</source>
        <translation>Leader jetzt: %1</translation>
    </message>
    <message>
        <source>You can switch back once %1 is a replica again.</source>
        <translation>Zurückwechseln geht, sobald %1 wieder Replika ist.</translation>
    </message>
    <message>
        <source>No member is eligible for promotion.</source>
        <translation>Kein Mitglied kann übernehmen.</translation>
    </message>
    <message>
        <source>Select a member.</source>
        <translation>Ein Mitglied wählen.</translation>
    </message>
    <message>
        <source>%1 is no longer eligible for promotion. %2.</source>
        <translation>%1 kann nicht mehr übernehmen. %2.</translation>
    </message>
    <message>
        <source>Switchover time</source>
        <translation>Zeit des Switchovers</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
</context>
<context>
    <name>howdah::ui::TimeChart</name>
    <message>
        <source>no data</source>
        <translation>nicht gesehen</translation>
    </message>
    <message>
        <source>Backup: %1</source>
        <translation>Backup: %1</translation>
    </message>
    <message>
        <source>no data for this period</source>
        <translation>in dieser Zeit nicht gesehen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::TopologyLines</name>
    <message>
        <source>synchronous</source>
        <translation>synchron</translation>
    </message>
    <message>
        <source>asynchronous</source>
        <translation>asynchron</translation>
    </message>
    <message>
        <source>not replicating</source>
        <translation>folgt nicht</translation>
    </message>
    <message>
        <source>lag unknown</source>
        <translation>Rückstand unbekannt</translation>
    </message>
    <message>
        <source>No leader</source>
        <translation>Kein Leader</translation>
    </message>
    <message>
        <source>replay lag %1</source>
        <translation>Replay-Rückstand %1</translation>
    </message>
    <message>
        <source>no leader to compare with</source>
        <translation>kein Leader zum Vergleich</translation>
    </message>
    <message>
        <source>WAL archiving</source>
        <translation>archiviert WAL</translation>
    </message>
    <message>
        <source>state unknown</source>
        <translation>Status unbekannt</translation>
    </message>
    <message>
        <source>WAL archive</source>
        <translation>WAL-Archiv</translation>
    </message>
    <message>
        <source>out of rotation; amber: over a limit</source>
        <translation>außer Dienst; gelb: über einer Grenze</translation>
    </message>
    <message>
        <source>%1, receive lag %2</source>
        <translation>%1, empfangen −%2</translation>
    </message>
    <message>
        <source>out: %1</source>
        <translation>aus: %1</translation>
    </message>
    <message>
        <source>Leader unknown</source>
        <translation>Leader unbekannt</translation>
    </message>
    <message>
        <source>not listed by Patroni</source>
        <translation>Patroni führt es nicht auf</translation>
    </message>
    <message>
        <source>%1, lag too high</source>
        <translation>%1, Rückstand zu groß</translation>
    </message>
</context>
<context>
    <name>howdah::ui::TopologyView</name>
    <message>
        <source>Cluster topology</source>
        <translation>Graph des Clusters</translation>
    </message>
</context>
<context>
    <name>howdah::ui::TryDialog</name>
    <message>
        <source>Try on this computer</source>
        <translation>Auf diesem Rechner testen</translation>
    </message>
    <message>
        <source>Lab output</source>
        <translation>Ausgabe des Labs</translation>
    </message>
    <message>
        <source>Lab output appears here.</source>
        <translation>Die Ausgabe des Labs erscheint hier.</translation>
    </message>
    <message>
        <source>Remove the lab</source>
        <translation>Lab entfernen</translation>
    </message>
    <message>
        <source>Deletes the lab hosts and all their data</source>
        <translation>Beendet seine Hosts und alles darauf</translation>
    </message>
    <message>
        <source>&amp;Start the lab</source>
        <translation>Lab &amp;starten</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Could not start %1.</source>
        <translation>%1 lässt sich nicht starten.</translation>
    </message>
    <message>
        <source>The local lab is not installed on this computer.</source>
        <translation>Das lokale Lab ist nicht auf diesem Rechner.</translation>
    </message>
    <message>
        <source>A cluster on this computer</source>
        <translation>Ein Cluster auf diesem Rechner</translation>
    </message>
    <message>
        <source>Lab: %1 · project: %2</source>
        <translation>Lab: %1 · Projekt: %2</translation>
    </message>
    <message>
        <source>The lab was removed.</source>
        <translation>Das Lab ist entfernt.</translation>
    </message>
    <message>
        <source>The lab is running.</source>
        <translation>Das Lab läuft.</translation>
    </message>
    <message>
        <source>%1 (%2 of %3)</source>
        <translation>%1 (%2 von %3)</translation>
    </message>
    <message>
        <source>Stopped. Start the lab again to resume.</source>
        <translation>Angehalten. Ein neuer Start macht hier weiter.</translation>
    </message>
    <message>
        <source>The lab cannot run on this computer.</source>
        <translation>Das Lab kann auf diesem Rechner nicht laufen.</translation>
    </message>
    <message>
        <source>See the output below for the reason.</source>
        <translation>Die Zeilen unten sagen, warum.</translation>
    </message>
    <message>
        <source>Step failed: %1.</source>
        <translation>%1: das ging schief.</translation>
    </message>
    <message>
        <source>%1 exited with code %2. See the end of the output below. Start the lab again to resume.</source>
        <translation>%1 endete mit Status %2. Die letzten Zeilen unten sagen, warum; ein neuer Start macht hier weiter.</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>The lab requires Debian 12 or 13, root or passwordless sudo, 4 GB of free disk space and 2 GB of memory.</source>
        <translation>Das Lab braucht Debian 12 oder 13, root oder sudo ohne Passwort, 4 GB freie Platte und 2 GB Speicher.</translation>
    </message>
    <message>
        <source>The lab is part of the Howdah source tree. Download the source, run tests/lab/install-deps once, and start Howdah with the command above.</source>
        <translation>Es gehört zu den Quellen von Howdah. Die Quellen holen, darin einmal tests/lab/install-deps ausführen und Howdah mit dem Befehl oben starten.</translation>
    </message>
    <message>
        <source>The lab runs four small Debian containers (three PostgreSQL hosts and a load balancer) and an object store for backups, with no outside network access. The first start takes several minutes. Removing the lab leaves only the downloaded images in /var/tmp/howdah-lab.</source>
        <translation>Vier kleine Debian-Systeme laufen in Containern: drei für PostgreSQL und ein Load-Balancer, dazu ein Objektspeicher für Backups. Sie erreichen nichts außerhalb. Das erste Mal dauert einige Minuten; nach dem Entfernen bleiben nur die heruntergeladenen Systeme in /var/tmp/howdah-lab.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::TypeToConfirm</name>
    <message numerus="yes">
        <source>%n character(s) remaining</source>
        <translation>
            <numerusform>noch %n Zeichen</numerusform>
            <numerusform>noch %n Zeichen</numerusform>
        </translation>
    </message>
    <message>
        <source>The text does not match.</source>
        <translation>Das ist etwas anderes.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::UpdateDialog</name>
    <message>
        <source>Also update all &amp;system packages, and reboot if required</source>
        <translation>Auch alle Pakete des &amp;Systems, mit einem Neustart, wo einer nötig ist</translation>
    </message>
    <message>
        <source>Also update all &amp;system packages (reboots are not allowed)</source>
        <translation>Auch alle Pakete des &amp;Systems; das Projekt erlaubt keinen Neustart</translation>
    </message>
    <message>
        <source>Update %1</source>
        <translation>%1 aktualisieren</translation>
    </message>
    <message>
        <source>&amp;Begin at</source>
        <translation>&amp;Beginn</translation>
    </message>
    <message>
        <source>now, or e.g. 02:00</source>
        <translation>jetzt; oder 02:00</translation>
    </message>
    <message>
        <source>Start &amp;no host after</source>
        <translation>&amp;Kein weiterer Host nach</translation>
    </message>
    <message>
        <source>no limit, or e.g. 04:00</source>
        <translation>ohne Ende; oder 04:00</translation>
    </message>
    <message>
        <source>All hosts are running the latest packages</source>
        <translation>Jeder Host hat die neuesten Pakete, und sie sind in Kraft</translation>
    </message>
    <message>
        <source>Update order: %1</source>
        <translation>Ein Host nach dem anderen: %1</translation>
    </message>
    <message>
        <source>From %1.</source>
        <translation>Ab %1.</translation>
    </message>
    <message>
        <source>Until %1.</source>
        <translation>Bis %1.</translation>
    </message>
    <message>
        <source>&amp;Update now</source>
        <translation>Jetzt &amp;aktualisieren</translation>
    </message>
    <message>
        <source>Sched&amp;ule update</source>
        <translation>Dann &amp;aktualisieren</translation>
    </message>
    <message>
        <source>Rolling update: each host must be healthy again before the next one is updated.</source>
        <translation>Ein rollierendes Update: Jeder Host muss wieder fehlerfrei laufen, bevor der nächste beginnt.</translation>
    </message>
    <message>
        <source>Package</source>
        <translation>Paket</translation>
    </message>
    <message>
        <source>Installed</source>
        <translation>Installiert</translation>
    </message>
    <message>
        <source>Available</source>
        <translation>Angeboten</translation>
    </message>
    <message>
        <source>Hosts</source>
        <translation>Auf</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versionen</translation>
    </message>
    <message>
        <source>If the leader must restart, a switchover runs first and interrupts writes for a few seconds.</source>
        <translation>Muss der Leader neu starten, erfolgt vorher ein Switchover. Er unterbricht Schreibzugriffe für einige Sekunden.</translation>
    </message>
    <message>
        <source>interrupted</source>
        <translation>unterbrochen</translation>
    </message>
    <message>
        <source>Keep Howdah running and this computer awake.</source>
        <translation>Howdah muss weiterlaufen, und dieser Rechner darf nicht in den Ruhezustand wechseln.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::VaultCard</name>
    <message>
        <source>Show typed text</source>
        <translation>Eingabe zeigen</translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation>Passphrase</translation>
    </message>
    <message>
        <source>Repeat passphrase</source>
        <translation>Wiederholen</translation>
    </message>
    <message>
        <source>Continue without secrets</source>
        <translation>Ohne Geheimnisse fortfahren</translation>
    </message>
    <message>
        <source>Incorrect passphrase for the encrypted secrets file.</source>
        <translation>Die Passphrase öffnet die Geheimnisse nicht.</translation>
    </message>
    <message>
        <source>Enter the passphrase to unlock this project’s secrets.</source>
        <translation>Geben Sie die Passphrase ein, um die Geheimnisse dieses Projekts zu entsperren.</translation>
    </message>
    <message>
        <source>The secrets are encrypted in %1. Without them you can view the project, but not compare it with the hosts or deploy it.</source>
        <translation>Sie liegen in %1. Ohne sie lässt sich das Projekt ansehen, aber nicht vergleichen oder ausrollen.</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>Unlock</source>
        <translation>Geheimnisse öffnen</translation>
    </message>
    <message>
        <source>Choose a passphrase for this project’s secrets.</source>
        <translation>Eine Passphrase für die Geheimnisse dieses Projekts wählen.</translation>
    </message>
    <message>
        <source>No keychain is available on this computer, so the secrets will be encrypted in %1. They cannot be recovered if you lose the passphrase.</source>
        <translation>Auf diesem Rechner antwortet kein Schlüsselbund, daher werden sie in %1 versiegelt. Ohne die Passphrase kann sie niemand öffnen, und niemand kann sie für Sie herausfinden.</translation>
    </message>
    <message>
        <source>Encrypt secrets</source>
        <translation>Versiegeln</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>Nicht jetzt</translation>
    </message>
    <message numerus="yes">
        <source>Enter at least %n more character(s).</source>
        <translation>
            <numerusform>Noch %n Zeichen nötig.</numerusform>
            <numerusform>Noch %n Zeichen nötig.</numerusform>
        </translation>
    </message>
    <message>
        <source>The passphrases do not match.</source>
        <translation>Die beiden sind verschieden.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::WatchPanel</name>
    <message>
        <source>Fail over…</source>
        <translation>Failover…</translation>
    </message>
    <message>
        <source>Resume failover…</source>
        <translation>Automatischen Failover fortsetzen…</translation>
    </message>
    <message>
        <source>Cancel switchover…</source>
        <translation>Switchover absagen…</translation>
    </message>
    <message>
        <source>Restart %1…</source>
        <translation>%1 neu starten…</translation>
    </message>
    <message>
        <source>Back up now…</source>
        <translation>Jetzt sichern…</translation>
    </message>
    <message>
        <source>Reinitialize %1…</source>
        <translation>%1 neu aufbauen…</translation>
    </message>
    <message>
        <source>Logs of %1</source>
        <translation>Logs von %1</translation>
    </message>
    <message>
        <source>Alerts</source>
        <translation>Alarme</translation>
    </message>
    <message>
        <source>No problems detected.</source>
        <translation>An dem, was zu sehen ist, stimmt alles.</translation>
    </message>
    <message>
        <source>Show host</source>
        <translation>Host zeigen</translation>
    </message>
    <message>
        <source>Cop&amp;y</source>
        <translation>&amp;Kopieren</translation>
    </message>
    <message>
        <source>E&amp;xport…</source>
        <translation>E&amp;xportieren…</translation>
    </message>
    <message>
        <source>Events</source>
        <translation>Ereignisse</translation>
    </message>
    <message>
        <source>&amp;Alerts</source>
        <translation>Ala&amp;rme</translation>
    </message>
    <message>
        <source>Last 6 hours</source>
        <translation>Letzte 6 Stunden</translation>
    </message>
    <message>
        <source>Last 24 hours</source>
        <translation>Letzte 24 Stunden</translation>
    </message>
    <message>
        <source>Last 7 days</source>
        <translation>Letzte 7 Tage</translation>
    </message>
    <message>
        <source>Last 30 days</source>
        <translation>Letzte 30 Tage</translation>
    </message>
    <message>
        <source>Time range</source>
        <translation>Wie weit zurück</translation>
    </message>
    <message>
        <source>No action available</source>
        <translation>Von hier kein Ausweg</translation>
    </message>
    <message>
        <source>sources: Patroni’s history (leader changes), the repository (backups)</source>
        <translation>Leader-Wechsel aus Patronis History, Backups aus dem Repository</translation>
    </message>
    <message>
        <source>Export events</source>
        <translation>Ereignisse exportieren</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>Text (*.txt)</translation>
    </message>
    <message>
        <source>saved to %1</source>
        <translation>nach %1 geschrieben</translation>
    </message>
    <message>
        <source>Eve&amp;nts</source>
        <translation>&amp;Ereignisse</translation>
    </message>
    <message>
        <source>List</source>
        <translation>Liste</translation>
    </message>
    <message>
        <source>Go to Review</source>
        <translation>Zu „Prüfen“</translation>
    </message>
    <message>
        <source>Last hour</source>
        <translation>Letzte Stunde</translation>
    </message>
    <message>
        <source>No data yet.</source>
        <translation>Es wurde noch nichts gesehen.</translation>
    </message>
    <message>
        <source>Help</source>
        <translation>Hilfe</translation>
    </message>
    <message>
        <source>Help for this alert</source>
        <translation>Hilfe zu diesem Alarm</translation>
    </message>
    <message>
        <source>Open the manual at this alert (F1)</source>
        <translation>Handbuch bei diesem Alarm öffnen (F1)</translation>
    </message>
</context>
<context>
    <name>howdah::ui::WhenField</name>
    <message>
        <source>&amp;Now</source>
        <translation>&amp;Jetzt</translation>
    </message>
    <message>
        <source>&amp;At</source>
        <translation>&amp;Um</translation>
    </message>
    <message>
        <source>When</source>
        <translation>Wann</translation>
    </message>
    <message>
        <source>The time is not valid.</source>
        <translation>Die Zeit ist nicht zu lesen.</translation>
    </message>
    <message>
        <source>The time is in the past.</source>
        <translation>Diese Zeit ist vorbei.</translation>
    </message>
</context>
</TS>
