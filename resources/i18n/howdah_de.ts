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
        <source>Howdah reaches its hosts over SSH alone.</source>
        <translation>Howdah erreicht seine Hosts nur über SSH.</translation>
    </message>
    <message>
        <source>pgBackRest sends WAL and backups there from every database host.</source>
        <translation>pgBackRest sendet WAL und Backups von jedem Datenbank-Host dorthin.</translation>
    </message>
    <message>
        <source>The load balancer asks Patroni which host is the leader, and hands clients on to PostgreSQL. While that is blocked, %1 never gets client traffic, not even as leader.</source>
        <translation>Der Load-Balancer fragt Patroni, welcher Host der Leader ist, und reicht Clients an PostgreSQL weiter. Solange das blockiert ist, bekommt %1 keine Clients, auch nicht als Leader.</translation>
    </message>
    <message>
        <source>Replicas stream from whichever member is leader, and every member may become that.</source>
        <translation>Replikas streamen von dem Mitglied, das gerade Leader ist, und jedes Mitglied kann das werden.</translation>
    </message>
    <message>
        <source>Patroni keeps who is leader in etcd; etcd&apos;s members vote among themselves.</source>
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
        <source>host without a name</source>
        <translation>Host ohne Namen</translation>
    </message>
    <message>
        <source>Nothing is known of this host yet. “Check hosts” asks it; nothing is changed there.</source>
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
        <source>“%1” is not a user name</source>
        <translation>„%1“ ist kein Benutzername</translation>
    </message>
    <message>
        <source>“%1” is not a port; use 1 to 65535</source>
        <translation>„%1“ ist kein Port; erlaubt ist 1 bis 65535</translation>
    </message>
    <message>
        <source>there is no address</source>
        <translation>die Adresse fehlt</translation>
    </message>
    <message>
        <source>“%1” is not an address</source>
        <translation>„%1“ ist keine Adresse</translation>
    </message>
    <message>
        <source>more than a name and an address</source>
        <translation>mehr als Name und Adresse</translation>
    </message>
    <message>
        <source>“%1” is not a host name</source>
        <translation>„%1“ ist kein Hostname</translation>
    </message>
    <message>
        <source>%1 stands in the list twice</source>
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
        <source>Not reached</source>
        <translation>Nicht erreicht</translation>
    </message>
    <message>
        <source>No answer</source>
        <translation>Keine Antwort</translation>
    </message>
    <message>
        <source>Leases of etcd and requests to S3 can fail.</source>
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
        <source>asking…</source>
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
        <source>Answered %1</source>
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
        <source>1 port</source>
        <translation>1 Port</translation>
    </message>
    <message numerus="yes">
        <source>%n ports</source>
        <translation>
            <numerusform>%n Port</numerusform>
            <numerusform>%n Ports</numerusform>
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
        <source>use %1 as mounted, set the owner</source>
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
        <source>data below %1</source>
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
        <source>Look whether the lab can run here</source>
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
        <source>Note the host keys</source>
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
        <source>PostgreSQL clusters that stay up: Patroni, etcd, pgBackRest and HAProxy on your own hosts.

Qt %1 · libssh %2
MIT licence, the Howdah developers. Icons: Breeze, LGPL 3.</source>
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
        <source>Deploys and tends highly available PostgreSQL clusters on your own hosts.</source>
        <translation>Richtet hochverfügbare PostgreSQL-Cluster auf eigenen Hosts ein und pflegt sie.</translation>
    </message>
    <message>
        <source>File with known host keys instead of ~/.ssh/known_hosts.</source>
        <translation>Datei mit bekannten Host-Schlüsseln statt ~/.ssh/known_hosts.</translation>
    </message>
    <message>
        <source>File (0600) with the secrets instead of the keychain.</source>
        <translation>Datei (0600) mit den Geheimnissen statt des Schlüsselbunds.</translation>
    </message>
    <message>
        <source>Project files to open.</source>
        <translation>Zu öffnende Projektdateien.</translation>
    </message>
    <message>
        <source>Step to begin with: %1.</source>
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
        <source>no answer</source>
        <translation>keine Antwort</translation>
    </message>
    <message>
        <source>no route</source>
        <translation>keine Route</translation>
    </message>
    <message>
        <source>name not known</source>
        <translation>Name unbekannt</translation>
    </message>
    <message>
        <source>another machine answers</source>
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
        <source>another process holds the port on %1</source>
        <translation>ein anderer Prozess belegt den Port auf %1</translation>
    </message>
    <message>
        <source>SSH</source>
        <translation>SSH</translation>
    </message>
    <message>
        <source>no login</source>
        <translation>keine Anmeldung</translation>
    </message>
    <message>
        <source>not reached</source>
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
        <source>closed now by %1</source>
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
        <source>%n host(s) not reached</source>
        <translation>
            <numerusform>%n Host nicht erreicht</numerusform>
            <numerusform>%n Hosts nicht erreicht</numerusform>
        </translation>
    </message>
    <message>
        <source>A member does not follow</source>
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
        <source>Unknown: not reached</source>
        <translation>Unbekannt: nicht erreicht</translation>
    </message>
    <message>
        <source>%1 takes no connections</source>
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
        <source>%1: &quot;%2&quot; holds a line break.</source>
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
        <source>waits for you</source>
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
        <source>good</source>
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
        <source>%n host(s) not reached</source>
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
</context>
<context>
    <name>howdah::Adoption</name>
    <message>
        <source>%1 is a standby of a primary that is not among these hosts</source>
        <translation>%1 ist Standby eines Primary, der nicht unter diesen Hosts ist</translation>
    </message>
    <message>
        <source>Name the primary, too.</source>
        <translation>Nennen Sie auch den Primary.</translation>
    </message>
    <message>
        <source>no PostgreSQL runs at port %1 of these hosts</source>
        <translation>auf Port %1 dieser Hosts läuft kein PostgreSQL</translation>
    </message>
    <message>
        <source>Start it: it is read while it runs.</source>
        <translation>Starten Sie es: Es wird im Betrieb gelesen.</translation>
    </message>
    <message>
        <source>Name the port of one that runs: %1.</source>
        <translation>Nennen Sie den Port eines laufenden: %1.</translation>
    </message>
    <message>
        <source>Leave out the host whose data are not wanted, or stop its server: then it gets a copy.</source>
        <translation>Lassen Sie den Host weg, dessen Daten nicht gebraucht werden, oder halten Sie seinen Server an: Dann bekommt er eine Kopie.</translation>
    </message>
    <message>
        <source>%1 and %2 both take writes</source>
        <translation>%1 und %2 nehmen beide Schreibzugriffe an</translation>
    </message>
    <message>
        <source>%1 does not stream from %2</source>
        <translation>%1 streamt nicht von %2</translation>
    </message>
    <message>
        <source>the replication slot %1 is of none of these standbys, and Patroni would drop it</source>
        <translation>der Replikationsslot %1 gehört keinem dieser Standbys, und Patroni würde ihn löschen</translation>
    </message>
    <message>
        <source>Name the host of its standby, too; or let its reader do without, and drop it.</source>
        <translation>Nennen Sie auch den Host seines Standbys; oder lassen Sie seinen Leser ohne ihn auskommen, und löschen Sie ihn.</translation>
    </message>
    <message>
        <source>%1 gets the primary’s values in place of its own for: %2.</source>
        <translation>%1 bekommt die Werte des Primary statt der eigenen für: %2.</translation>
    </message>
    <message>
        <source>%1 has other rules in pg_hba.conf than the primary, and gets the primary’s. Add what it needs to postgres.hba.</source>
        <translation>%1 hat andere Regeln in pg_hba.conf als der Primary und bekommt dessen Regeln. Ergänzen Sie in postgres.hba, was er braucht.</translation>
    </message>
    <message>
        <source>%1 is connected to %2 from %3. To follow a failover it needs: %4</source>
        <translation>%1 ist von %3 aus mit %2 verbunden. Um einem Failover zu folgen, braucht es: %4</translation>
    </message>
    <message>
        <source>The primary is PostgreSQL %1 in %2 on %3. Its sessions end once, for some seconds; address, port and passwords stay.</source>
        <translation>Der Primary ist PostgreSQL %1 in %2 auf %3. Seine Sitzungen enden einmal, für einige Sekunden; Adresse, Port und Passwörter bleiben.</translation>
    </message>
    <message>
        <source>These settings may hold secrets, so they stay on the hosts and out of the project: %1.</source>
        <translation>Diese Einstellungen können Geheimnisse enthalten; sie bleiben auf den Hosts und kommen nicht ins Projekt: %1.</translation>
    </message>
    <message>
        <source>These roles have md5 passwords, which go on working: %1.</source>
        <translation>Diese Rollen haben md5-Passwörter, die weiter gelten: %1.</translation>
    </message>
    <message>
        <source>Tablespaces stay where they are. A new member needs these directories, empty and owned by postgres: %1.</source>
        <translation>Tablespaces bleiben, wo sie sind. Ein neues Mitglied braucht diese Verzeichnisse, leer und im Besitz von postgres: %1.</translation>
    </message>
    <message>
        <source>The publishers of these subscriptions have to let in every member: %1.</source>
        <translation>Die Publisher dieser Subskriptionen müssen jedes Mitglied hereinlassen: %1.</translation>
    </message>
    <message>
        <source>A new member needs these locales, too, before it is deployed: %1.</source>
        <translation>Ein neues Mitglied braucht vor dem Ausrollen auch diese Locales: %1.</translation>
    </message>
    <message>
        <source>No WAL is archived. Give the project a section backup, and the deployment takes the first one.</source>
        <translation>Es wird kein WAL archiviert. Richten Sie im Projekt Backups ein, dann entsteht beim Ausrollen das erste.</translation>
    </message>
    <message>
        <source>Its archive goes on until the project gets a section backup. Every member has to be able to write to it.</source>
        <translation>Sein Archiv läuft weiter, bis das Projekt eigene Backups bekommt. Jedes Mitglied muss hineinschreiben können.</translation>
    </message>
    <message>
        <source>The server gets a certificate of the cluster’s CA. Clients that verify it need that CA beforehand, or name yours in security.ca_file.</source>
        <translation>Der Server bekommt ein Zertifikat von der CA des Clusters. Clients, die es prüfen, brauchen diese CA vorher; oder nennen Sie Ihre in security.ca_file.</translation>
    </message>
    <message>
        <source>Its socket will be in /var/run/postgresql alone.</source>
        <translation>Sein Socket liegt künftig nur in /var/run/postgresql.</translation>
    </message>
    <message>
        <source>Jobs on %1 may name the old data directory or service, or expect it to lead: %2.</source>
        <translation>Jobs auf %1 nennen vielleicht das alte Datenverzeichnis oder den alten Dienst, oder erwarten, dass er führt: %2.</translation>
    </message>
    <message>
        <source>These stream its WAL and are no members, so that they follow no failover: %1.</source>
        <translation>Diese streamen sein WAL und sind keine Mitglieder, folgen also keinem Failover: %1.</translation>
    </message>
    <message>
        <source>The PostgreSQL of %1 cannot be read</source>
        <translation>Das PostgreSQL von %1 lässt sich nicht lesen</translation>
    </message>
    <message>
        <source>It has to be version 14 or newer, and to let the user postgres into every database.</source>
        <translation>Es muss Version 14 oder neuer sein und den Benutzer postgres in jede Datenbank lassen.</translation>
    </message>
    <message>
        <source>It runs with the programs of %1, and the cluster’s packages have theirs in %2. Before you deploy, name a vendor’s build in packages.repository, or start one that was compiled by hand with the packaged programs.</source>
        <translation>Es läuft mit den Programmen aus %1, und die Pakete des Clusters haben ihre in %2. Nennen Sie vor dem Ausrollen den Build eines Herstellers in packages.repository, oder starten Sie einen selbst übersetzten Server mit den Programmen der Pakete.</translation>
    </message>
    <message>
        <source>Settings stay as they are, but for paths, certificates and these, which a cluster needs: %1.</source>
        <translation>Die Einstellungen bleiben, bis auf Pfade, Zertifikate und diese, die ein Cluster braucht: %1.</translation>
    </message>
    <message>
        <source>Commits wait for one standby, which Patroni chooses, and for none while there is none. To have them wait then, too, set patroni.synchronous_mode to strict.</source>
        <translation>Commits warten auf einen Standby, den Patroni wählt, und auf keinen, solange es keinen gibt. Sollen sie auch dann warten, setzen Sie patroni.synchronous_mode auf strict.</translation>
    </message>
    <message>
        <source>rule %1 of pg_hba.conf reads names from a file</source>
        <translation>Regel %1 in pg_hba.conf liest Namen aus einer Datei</translation>
    </message>
    <message>
        <source>Write them into the rule.</source>
        <translation>Schreiben Sie sie in die Regel.</translation>
    </message>
    <message>
        <source>rule %1 of pg_hba.conf wants certificates of clients, and the cluster trusts its own CA alone</source>
        <translation>Regel %1 in pg_hba.conf verlangt Zertifikate von Clients, und der Cluster vertraut nur seiner eigenen CA</translation>
    </message>
    <message>
        <source>Let these clients in with passwords until they have certificates of that CA.</source>
        <translation>Lassen Sie diese Clients mit Passwörtern herein, bis sie Zertifikate dieser CA haben.</translation>
    </message>
    <message>
        <source>the member %1 (%2) would stay behind, and could come to lead beside the others</source>
        <translation>das Mitglied %1 (%2) bliebe zurück und könnte neben den anderen die Führung übernehmen</translation>
    </message>
    <message>
        <source>Name its host, too, with its server running; or stop and disable its Patroni.</source>
        <translation>Nennen Sie auch seinen Host, bei laufendem Server; oder halten Sie sein Patroni an und schalten es ab.</translation>
    </message>
    <message>
        <source>The etcd that runs there is left alone. The cluster gets one beside it: %1, at ports %2 and %3.</source>
        <translation>Das etcd, das dort läuft, bleibt unberührt. Der Cluster bekommt eines daneben: %1, an den Ports %2 und %3.</translation>
    </message>
    <message>
        <source>%1 runs with %2, as a cluster called %3 would</source>
        <translation>%1 läuft mit %2, wie es ein Cluster namens %3 täte</translation>
    </message>
    <message>
        <source>If Howdah made it, open its project. Else choose another name: howdahctl adopt --cluster NAME.</source>
        <translation>Hat Howdah ihn angelegt, öffnen Sie sein Projekt. Sonst wählen Sie einen anderen Namen: howdahctl adopt --cluster NAME.</translation>
    </message>
    <message>
        <source>%1 runs it now. That cluster is paused, and must stay so; its members move one by one, the leader first. Timing, synchronous mode and tags come along. Callbacks and all else in %2 do not.</source>
        <translation>Jetzt betreibt ihn %1. Jener Cluster wird pausiert und muss es bleiben; seine Mitglieder ziehen einzeln um, der Leader zuerst. Zeiten, synchroner Modus und Tags kommen mit, Callbacks und alles Übrige aus %2 nicht.</translation>
    </message>
    <message>
        <source>Load balancers and monitors that ask Patroni have to ask port %1, with TLS. Give your HAProxy a second line for each member beforehand, and it follows by itself: server NAME-new ADDRESS:%2 check port %1 check-ssl verify none</source>
        <translation>Load-Balancer und Überwachung, die Patroni fragen, müssen Port %1 fragen, mit TLS. Geben Sie Ihrem HAProxy vorher eine zweite Zeile je Mitglied, dann folgt es von selbst: server NAME-new ADRESSE:%2 check port %1 check-ssl verify none</translation>
    </message>
    <message>
        <source>Leave the cluster</source>
        <translation>Den Cluster verlassen</translation>
    </message>
    <message>
        <source>Stop Patroni, so that nobody takes over from the former primary</source>
        <translation>Patroni anhalten, damit niemand vom früheren Primary übernimmt</translation>
    </message>
    <message>
        <source>the old server has its own backups</source>
        <translation>der alte Server hat seine eigenen Backups</translation>
    </message>
    <message>
        <source>Give the data back</source>
        <translation>Die Daten zurückgeben</translation>
    </message>
    <message>
        <source>Rename %1 to %2, and start the server of before with its own settings</source>
        <translation>%1 in %2 umbenennen und den früheren Server mit seinen eigenen Einstellungen starten</translation>
    </message>
    <message>
        <source>Keep %1 under another name</source>
        <translation>%1 unter anderem Namen aufbewahren</translation>
    </message>
    <message>
        <source>ends failover and the cluster&apos;s backups, and load balancers lead nowhere from then on</source>
        <translation>beendet das Failover und die Backups des Clusters; Load-Balancer führen von da an ins Leere</translation>
    </message>
    <message>
        <source>point clients at %1 again, and take a new backup as you did before</source>
        <translation>richten Sie die Clients wieder auf %1, und legen Sie wie früher ein neues Backup an</translation>
    </message>
    <message>
        <source>no host of %1 has a primary that was taken over</source>
        <translation>kein Host von %1 hat einen übernommenen Primary</translation>
    </message>
    <message>
        <source>its line &quot;adopt&quot; has to be in the project</source>
        <translation>seine Zeile „adopt“ muss im Projekt stehen</translation>
    </message>
    <message>
        <source>%1 has the newest data, and the primary of before is %2</source>
        <translation>%1 hat die neuesten Daten, der frühere Primary ist aber %2</translation>
    </message>
    <message>
        <source>howdahctl switchover PROJECT --candidate %1, then give it back</source>
        <translation>howdahctl switchover PROJEKT --candidate %1, dann zurückgeben</translation>
    </message>
    <message>
        <source>unless it leads: systemctl disable --now %1, and remove that unit</source>
        <translation>sofern es nicht führt: systemctl disable --now %1, und diese Unit entfernen</translation>
    </message>
    <message>
        <source>mv %1 %1.before-give-back-&lt;time&gt;</source>
        <translation>mv %1 %1.before-give-back-&lt;Zeit&gt;</translation>
    </message>
    <message>
        <source>The commands restore and reinit are not available for a cluster with tablespaces.</source>
        <translation>Die Befehle restore und reinit sind für einen Cluster mit Tablespaces nicht verfügbar.</translation>
    </message>
    <message>
        <source>pgBackRest is configured on %1. If you add a backup section, Howdah replaces /etc/pgbackrest.conf and keeps the original. Otherwise, archiving fails after the take-over until you set pg1-path to the new data directory in: %2.</source>
        <translation>Auf %1 ist pgBackRest konfiguriert. Wenn Sie einen Abschnitt backup ergänzen, ersetzt Howdah /etc/pgbackrest.conf und bewahrt das Original auf. Andernfalls schlägt die Archivierung nach der Übernahme fehl, bis Sie pg1-path hier auf das neue Datenverzeichnis setzen: %2.</translation>
    </message>
    <message>
        <source>PostgreSQL on %1 will start without its current environment variables. If archive_command or an extension needs them, set them on every member in a systemd drop-in for patroni_%2.service: %3.</source>
        <translation>PostgreSQL auf %1 wird ohne seine bisherigen Umgebungsvariablen starten. Wenn archive_command oder eine Erweiterung sie braucht, setzen Sie sie auf jedem Mitglied in einem systemd-Drop-in für patroni_%2.service: %3.</translation>
    </message>
    <message>
        <source>pg_wal on %1 is a link to %2. The take-over keeps the link, but new members, restore and reinit store WAL in the data directory.</source>
        <translation>pg_wal auf %1 ist ein Link auf %2. Die Übernahme behält den Link, aber neue Mitglieder, restore und reinit speichern WAL im Datenverzeichnis.</translation>
    </message>
    <message>
        <source>The primary’s configuration replaces that of %1, which differs in: %2.</source>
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
        <source>rule %1 of pg_hba.conf contains a name that is not valid UTF-8</source>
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
</context>
<context>
    <name>howdah::Alerts</name>
    <message>
        <source>etcd has no quorum, so Patroni cannot choose a leader</source>
        <translation>etcd hat kein Quorum, also kann Patroni keinen Leader bestimmen</translation>
    </message>
    <message>
        <source>Patroni does not act: automatic failover is paused</source>
        <translation>Patroni handelt nicht: der automatische Failover ist angehalten</translation>
    </message>
    <message>
        <source>no member has taken over yet</source>
        <translation>noch kein Mitglied hat übernommen</translation>
    </message>
    <message>
        <source>no member runs</source>
        <translation>kein Mitglied läuft</translation>
    </message>
    <message>
        <source>No host tells how it is: %1</source>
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
        <source>There is no leader: clients cannot write since %1.</source>
        <translation>Es gibt keinen Leader: seit %1 kann niemand schreiben.</translation>
    </message>
    <message>
        <source>There is no leader: clients cannot write.</source>
        <translation>Es gibt keinen Leader: niemand kann schreiben.</translation>
    </message>
    <message>
        <source>Bring the etcd members back; Patroni then chooses by itself.</source>
        <translation>Die etcd-Mitglieder zurückbringen; Patroni wählt dann von selbst.</translation>
    </message>
    <message>
        <source>Resume automatic failover, or fail over to a member that you choose.</source>
        <translation>Den automatischen Failover fortsetzen, oder auf ein Mitglied Ihrer Wahl umschalten.</translation>
    </message>
    <message>
        <source>Wait for Patroni’s election, up to ttl; then look at the members’ logs, or fail over.</source>
        <translation>Bis zu ttl auf Patronis Wahl warten; dann in die Logs der Mitglieder sehen oder einen Failover auslösen.</translation>
    </message>
    <message>
        <source>Automatic failover is paused.</source>
        <translation>Der automatische Failover ist angehalten.</translation>
    </message>
    <message>
        <source>Automatic failover is paused: if %1 dies, nobody takes over.</source>
        <translation>Der automatische Failover ist angehalten: stirbt %1, übernimmt niemand.</translation>
    </message>
    <message>
        <source>Resume when the work is done.</source>
        <translation>Fortsetzen, wenn die Arbeit getan ist.</translation>
    </message>
    <message>
        <source>Patroni does not reach etcd; %1 goes on in failsafe mode.</source>
        <translation>Patroni erreicht etcd nicht; %1 arbeitet im Failsafe-Modus weiter.</translation>
    </message>
    <message>
        <source>the leader</source>
        <translation>der Leader</translation>
    </message>
    <message>
        <source>Patroni does not reach etcd: the leader becomes read-only after ttl (%1 s).</source>
        <translation>Patroni erreicht etcd nicht: der Leader wird nach ttl (%1 s) schreibgeschützt.</translation>
    </message>
    <message>
        <source>every member confirms the leader; the loss of one more ends that</source>
        <translation>jedes Mitglied bestätigt den Leader; fällt noch eines aus, endet das</translation>
    </message>
    <message>
        <source>what is shown of the members comes from each of them alone</source>
        <translation>was von den Mitgliedern gezeigt wird, stammt von jedem allein</translation>
    </message>
    <message>
        <source>Look at etcd’s logs, and at the network between the members.</source>
        <translation>In die Logs von etcd und auf das Netz zwischen den Mitgliedern sehen.</translation>
    </message>
    <message>
        <source>the best replica</source>
        <translation>die beste Replika</translation>
    </message>
    <message>
        <source>It can be cancelled until then.</source>
        <translation>Bis dahin lässt er sich absagen.</translation>
    </message>
    <message>
        <source>etcd on %1 found its data corrupt.</source>
        <translation>etcd auf %1 hält seine Daten für beschädigt.</translation>
    </message>
    <message>
        <source>alarm %1</source>
        <translation>Alarm %1</translation>
    </message>
    <message>
        <source>Remove this etcd member and add it anew with an empty directory.</source>
        <translation>Dieses etcd-Mitglied entfernen und mit leerem Verzeichnis neu aufnehmen.</translation>
    </message>
    <message>
        <source>etcd on %1 holds %2; it stops writing at its quota, 2 GiB by default.</source>
        <translation>etcd auf %1 hält %2; an seiner Grenze, sonst 2 GiB, hört es auf zu schreiben.</translation>
    </message>
    <message>
        <source>Compact and defragment it.</source>
        <translation>Kompaktieren und defragmentieren.</translation>
    </message>
    <message>
        <source>etcd: %1 of %2 vote: it survives no more failures.</source>
        <translation>etcd: %1 von %2 stimmen ab: es übersteht keinen weiteren Ausfall.</translation>
    </message>
    <message>
        <source>etcd: %1 of %2 vote.</source>
        <translation>etcd: %1 von %2 stimmen.</translation>
    </message>
    <message>
        <source>no vote of %1</source>
        <translation>keine Stimme von %1</translation>
    </message>
    <message>
        <source>Look at etcd’s log on %1.</source>
        <translation>In das Log von etcd auf %1 sehen.</translation>
    </message>
    <message>
        <source>%1: haproxy is %2.</source>
        <translation>%1: haproxy ist %2.</translation>
    </message>
    <message>
        <source>%1: nothing listens on port %2.</source>
        <translation>%1: auf Port %2 lauscht nichts.</translation>
    </message>
    <message>
        <source>clients cannot connect through it</source>
        <translation>niemand kann sich darüber verbinden</translation>
    </message>
    <message>
        <source>Look at haproxy’s log on %1, and start it.</source>
        <translation>In das Log von haproxy auf %1 sehen und es starten.</translation>
    </message>
    <message>
        <source>%1: port %2 leads to nobody, although %3 leads.</source>
        <translation>%1: Port %2 führt zu niemandem, obwohl %3 Leader ist.</translation>
    </message>
    <message>
        <source>its health checks of the members fail</source>
        <translation>seine Prüfungen der Mitglieder schlagen fehl</translation>
    </message>
    <message>
        <source>Check that %1 reaches port %2 of the members.</source>
        <translation>Prüfen, ob %1 den Port %2 der Mitglieder erreicht.</translation>
    </message>
    <message>
        <source>%1 gets no clients from %2: HAProxy has it as %3.</source>
        <translation>%1 bekommt von %2 keine Clients: HAProxy führt es als %3.</translation>
    </message>
    <message>
        <source>its last health check: %1</source>
        <translation>seine letzte Prüfung: %1</translation>
    </message>
    <message>
        <source>Check that %1 reaches port %2 of %3.</source>
        <translation>Prüfen, ob %1 den Port %2 von %3 erreicht.</translation>
    </message>
    <message>
        <source>a transaction is open on it for %1 (pid %2, user %3) and may hold replay back</source>
        <translation>darauf ist seit %1 eine Transaktion offen (pid %2, Benutzer %3), die das Einspielen aufhalten kann</translation>
    </message>
    <message>
        <source>%1 is not in the cluster: Patroni does not list it.</source>
        <translation>%1 ist nicht im Cluster: Patroni führt es nicht auf.</translation>
    </message>
    <message>
        <source>its own Patroni answers</source>
        <translation>sein eigener Patroni antwortet</translation>
    </message>
    <message>
        <source>no Patroni answers on it</source>
        <translation>kein Patroni antwortet darauf</translation>
    </message>
    <message>
        <source>Look at Patroni’s log on %1, and start its service.</source>
        <translation>In das Log von Patroni auf %1 sehen und den Dienst starten.</translation>
    </message>
    <message>
        <source>No Patroni answers on %1.</source>
        <translation>Auf %1 antwortet kein Patroni.</translation>
    </message>
    <message>
        <source>%1: %2, PostgreSQL does not serve.</source>
        <translation>%1: %2, PostgreSQL bedient niemanden.</translation>
    </message>
    <message>
        <source>Look at the logs of Patroni and PostgreSQL on %1.</source>
        <translation>In die Logs von Patroni und PostgreSQL auf %1 sehen.</translation>
    </message>
    <message>
        <source>Wait; if it stays so, look at its logs.</source>
        <translation>Warten; bleibt es so, in die Logs sehen.</translation>
    </message>
    <message>
        <source>%1 is %2 behind the leader.</source>
        <translation>%1 liegt %2 hinter dem Leader.</translation>
    </message>
    <message>
        <source>It cannot take over beyond %1. Look at its disks, its network and long queries.</source>
        <translation>Über %1 hinaus kann es nicht übernehmen. Auf Platten, Netz und lange Abfragen sehen.</translation>
    </message>
    <message>
        <source>%1 waits for a restart.</source>
        <translation>%1 wartet auf einen Neustart.</translation>
    </message>
    <message>
        <source>settings were changed that take effect with a restart</source>
        <translation>Einstellungen wurden geändert, die erst mit einem Neustart gelten</translation>
    </message>
    <message>
        <source>Restart it when that suits.</source>
        <translation>Neu starten, wenn es passt.</translation>
    </message>
    <message>
        <source>%1 is on timeline %2, the leader on %3.</source>
        <translation>%1 ist auf Timeline %2, der Leader auf %3.</translation>
    </message>
    <message>
        <source>%1 could not archive %2: %3 WAL files wait on it.</source>
        <translation>%1 konnte %2 nicht archivieren: %3 WAL-Dateien warten dort.</translation>
    </message>
    <message>
        <source>%1 could not archive %2.</source>
        <translation>%1 konnte %2 nicht archivieren.</translation>
    </message>
    <message>
        <source>nothing after the last archived WAL can be restored, and the disk of the WAL fills</source>
        <translation>nach dem letzten archivierten WAL lässt sich nichts wiederherstellen, und die Platte des WAL füllt sich</translation>
    </message>
    <message>
        <source>Look at pgBackRest’s log on %1, and at the repository.</source>
        <translation>In das Log von pgBackRest auf %1 und auf das Repository sehen.</translation>
    </message>
    <message>
        <source>Backups: no backup yet.</source>
        <translation>Backups: noch keines.</translation>
    </message>
    <message>
        <source>Back up now: without a backup, archived WAL restores nothing.</source>
        <translation>Jetzt sichern: ohne Backup stellt archiviertes WAL nichts wieder her.</translation>
    </message>
    <message>
        <source>Backups: the full backup of %1 was not made; the last backup is of %2.</source>
        <translation>Backups: das volle Backup von %1 fehlt; das letzte ist von %2.</translation>
    </message>
    <message>
        <source>Backups: the differential backup of %1 was not made; the last backup is of %2.</source>
        <translation>Backups: das differenzielle Backup von %1 fehlt; das letzte ist von %2.</translation>
    </message>
    <message>
        <source>Look at the backup timer’s log on the leader, or back up now.</source>
        <translation>In das Log des Backup-Timers auf dem Leader sehen oder jetzt sichern.</translation>
    </message>
    <message>
        <source>%1 does not tell how it is: %2</source>
        <translation>%1 sagt nicht, wie es ihm geht: %2</translation>
    </message>
    <message>
        <source>%1 is not reached: %2</source>
        <translation>%1 wird nicht erreicht: %2</translation>
    </message>
    <message>
        <source>Is the host on, and is its network up?</source>
        <translation>Ist der Host an, und steht sein Netz?</translation>
    </message>
    <message>
        <source>%1: %2 is %3 % full, %4 are left.</source>
        <translation>%1: %2 ist zu %3 % voll, %4 sind frei.</translation>
    </message>
    <message>
        <source>%1 WAL files wait to be archived</source>
        <translation>%1 WAL-Dateien warten auf das Archiv</translation>
    </message>
    <message>
        <source>Make room or grow the disk: PostgreSQL stops when it is full. Delete nothing in pg_wal.</source>
        <translation>Platz schaffen oder die Platte vergrößern: ist sie voll, hält PostgreSQL an. Nichts in pg_wal löschen.</translation>
    </message>
    <message>
        <source>the host says that it is synchronized</source>
        <translation>der Host sagt, sie werde abgeglichen</translation>
    </message>
    <message>
        <source>no time service keeps it</source>
        <translation>kein Zeitdienst gleicht sie ab</translation>
    </message>
    <message>
        <source>Leases of etcd and requests to S3 can fail: set up a time service.</source>
        <translation>Leases von etcd und Anfragen an S3 können scheitern: einen Zeitdienst einrichten.</translation>
    </message>
    <message>
        <source>%1: the certificate %2 ends in %3.</source>
        <translation>%1: das Zertifikat %2 läuft in %3 ab.</translation>
    </message>
    <message>
        <source>%1: the certificate %2 has ended.</source>
        <translation>%1: das Zertifikat %2 ist abgelaufen.</translation>
    </message>
    <message>
        <source>Give the project a new one, and deploy again.</source>
        <translation>Dem Projekt ein neues geben und erneut ausrollen.</translation>
    </message>
    <message>
        <source>Deploy again: that makes a new one.</source>
        <translation>Erneut ausrollen: das erzeugt ein neues.</translation>
    </message>
    <message>
        <source>Start etcd on %1; nothing else is needed once enough vote. If it is gone for good, recover the cluster (Recover in the menu Cluster, or howdahctl recover).</source>
        <translation>etcd auf %1 starten; mehr ist nicht nötig, sobald genug stimmen. Ist es für immer verloren, den Cluster wieder anfahren (Wiederanlauf im Menü Cluster, oder howdahctl recover).</translation>
    </message>
    <message>
        <source>after pg_rewind it waits for the leader’s next write, and nothing is written</source>
        <translation>nach pg_rewind wartet es auf den nächsten Schreibvorgang des Leaders, und es wird nichts geschrieben</translation>
    </message>
    <message>
        <source>Write something on %1; SELECT txid_current() is enough.</source>
        <translation>Etwas auf %1 schreiben; SELECT txid_current() genügt.</translation>
    </message>
    <message>
        <source>It has received the rest and can take over, but its readers see old data. Look at long queries on it.</source>
        <translation>Den Rest hat er empfangen und kann übernehmen, aber seine Leser sehen alte Daten. Sehen Sie nach langen Abfragen auf ihm.</translation>
    </message>
    <message>
        <source>Backups: the repository cannot be read: %1.</source>
        <translation>Backups: Das Repository ist nicht lesbar: %1.</translation>
    </message>
    <message>
        <source>what it holds is not known</source>
        <translation>was es enthält, ist nicht bekannt</translation>
    </message>
    <message>
        <source>Check hosts says whether it can be reached, and with which key.</source>
        <translation>„Hosts prüfen“ sagt, ob es erreichbar ist und mit welchem Schlüssel.</translation>
    </message>
    <message>
        <source>Backups: the newest one, %1, has pages whose checksums are wrong.</source>
        <translation>Backups: Das neueste, %1, hat Seiten mit falschen Prüfsummen.</translation>
    </message>
    <message>
        <source>the data on the leader’s disk are damaged, and older backups are removed in time</source>
        <translation>die Daten auf der Platte des Leaders sind beschädigt, und ältere Backups werden mit der Zeit entfernt</translation>
    </message>
    <message>
        <source>Look at pgBackRest’s log for the files. Keep the last good backup.</source>
        <translation>Das Log von pgBackRest nennt die Dateien. Behalten Sie das letzte gute Backup.</translation>
    </message>
    <message>
        <source>%1 is %2 ahead of the leader: its data went another way.</source>
        <translation>%1 ist dem Leader um %2 voraus: Seine Daten gingen einen anderen Weg.</translation>
    </message>
    <message>
        <source>it wrote WAL of its own and follows nobody; if the leader is lost now, it takes over without the last rows</source>
        <translation>er schrieb eigenes WAL und folgt niemandem; geht der Leader jetzt verloren, übernimmt er ohne die letzten Zeilen</translation>
    </message>
    <message>
        <source>Nobody else follows the leader, so this may be the only copy of the last rows. Compare them before you copy %1 anew.</source>
        <translation>Niemand sonst folgt dem Leader; dies könnte also die einzige Kopie der letzten Zeilen sein. Vergleichen Sie sie, bevor Sie %1 neu kopieren.</translation>
    </message>
    <message>
        <source>nobody streams WAL to it: it reads the archive, cannot reach the leader, or its data went another way</source>
        <translation>niemand sendet ihm WAL: Er liest das Archiv, erreicht den Leader nicht, oder seine Daten gingen einen anderen Weg</translation>
    </message>
    <message>
        <source>If it does not catch up, look at PostgreSQL’s log on %1. Where it asks in vain for WAL, or finds an incorrect prev-link, copy it anew.</source>
        <translation>Holt er nicht auf, sehen Sie in das Log von PostgreSQL auf %1. Fragt er dort vergeblich nach WAL oder findet er einen „incorrect prev-link“, kopieren Sie ihn neu.</translation>
    </message>
    <message>
        <source>Two servers take writes: %1 does, although %2 leads.</source>
        <translation>Zwei Server nehmen Schreibzugriffe an: auch %1, obwohl %2 führt.</translation>
    </message>
    <message>
        <source>its Patroni hangs, and PostgreSQL goes on as it was; what clients write there is lost when it follows again</source>
        <translation>sein Patroni hängt, und PostgreSQL macht weiter wie zuvor; was Clients dort schreiben, ist verloren, sobald es wieder folgt</translation>
    </message>
    <message>
        <source>its Patroni does not run, and PostgreSQL goes on as it was; what clients write there is lost when it follows again</source>
        <translation>sein Patroni läuft nicht, und PostgreSQL macht weiter wie zuvor; was Clients dort schreiben, ist verloren, sobald es wieder folgt</translation>
    </message>
    <message>
        <source>Stop it now: howdahctl stop PROJECT %1 patroni. Its data stay as they are; save what only they have before you start it again.</source>
        <translation>Jetzt anhalten: howdahctl stop PROJEKT %1 patroni. Seine Daten bleiben, wie sie sind; sichern Sie, was nur dort steht, bevor Sie es wieder starten.</translation>
    </message>
    <message>
        <source>Keep clients away from it and save what they wrote there; then howdahctl start PROJECT %1 patroni makes it a replica.</source>
        <translation>Halten Sie Clients davon fern, und sichern Sie, was sie dort geschrieben haben; dann macht howdahctl start PROJEKT %1 patroni es zur Replika.</translation>
    </message>
    <message>
        <source>%1 keeps WAL for a logical replication slot: %2.</source>
        <translation>%1 hält WAL für einen logischen Replikationsslot zurück: %2.</translation>
    </message>
    <message>
        <source>it was left behind when another member took over, and its disk fills</source>
        <translation>er blieb zurück, als ein anderes Mitglied übernahm, und die Platte läuft voll</translation>
    </message>
    <message>
        <source>If nobody reads through it there, drop it on %1: SELECT pg_drop_replication_slot(&apos;%2&apos;).</source>
        <translation>Wenn dort niemand über ihn liest, löschen Sie ihn auf %1: SELECT pg_drop_replication_slot(&apos;%2&apos;).</translation>
    </message>
    <message>
        <source>the cluster went on to timeline %1, and no member that runs was there: %2 is on %3</source>
        <translation>der Cluster kam bis zur Zeitlinie %1, und kein laufendes Mitglied war dort: %2 ist auf %3</translation>
    </message>
    <message>
        <source>%1 is on the older timeline %2, and its WAL ends farther than that of %3 on %4; so Patroni lets neither lead</source>
        <translation>%1 ist auf der älteren Zeitlinie %2, und sein WAL reicht weiter als das von %3 auf %4; darum lässt Patroni keines von beiden führen</translation>
    </message>
    <message>
        <source>Bring back %1: the newest rows are there alone. Only if that is impossible, go on without them: howdahctl failover PROJECT %2.</source>
        <translation>Bringen Sie %1 zurück: Nur dort stehen die neuesten Zeilen. Nur wenn das unmöglich ist, geht es ohne sie weiter: howdahctl failover PROJEKT %2.</translation>
    </message>
    <message>
        <source>This does not end by itself: howdahctl failover PROJECT %1. Of those who run, it has the newest rows; copy nobody anew before.</source>
        <translation>Das endet nicht von selbst: howdahctl failover PROJEKT %1. Von denen, die laufen, hat es die neuesten Zeilen; kopieren Sie vorher kein Mitglied neu.</translation>
    </message>
    <message>
        <source>%1 does not go by the cluster’s settings: %2.</source>
        <translation>%1 richtet sich nicht nach den Einstellungen des Clusters: %2.</translation>
    </message>
    <message>
        <source>Deploy to set it back, or put the value into the project: then all members have it.</source>
        <translation>Ausrollen setzt es zurück; oder den Wert ins Projekt aufnehmen: dann haben ihn alle Mitglieder.</translation>
    </message>
    <message>
        <source>Correct it in the project, and deploy: a value that PostgreSQL cannot read is marked there.</source>
        <translation>Im Projekt berichtigen und ausrollen; ein Wert, den PostgreSQL nicht lesen kann, ist dort markiert.</translation>
    </message>
    <message>
        <source>%1: PostgreSQL does not take line %2 of %3: %4.</source>
        <translation>%1: PostgreSQL nimmt Zeile %2 von %3 nicht an: %4.</translation>
    </message>
    <message>
        <source>it goes on with what it read before, and could not start again</source>
        <translation>es arbeitet mit dem weiter, was es zuvor gelesen hat, und könnte nicht wieder starten</translation>
    </message>
    <message>
        <source>etcd is out of space and grants no lease, so Patroni cannot choose a leader</source>
        <translation>etcd hat keinen Platz mehr und vergibt kein Lease, also kann Patroni keinen Leader bestimmen</translation>
    </message>
    <message>
        <source>Make room in etcd (Recover in the menu Cluster, or howdahctl recover).</source>
        <translation>Platz in etcd schaffen (Wiederanlauf im Menü Cluster, oder howdahctl recover).</translation>
    </message>
    <message>
        <source>alarm %1 of %2</source>
        <translation>Alarm %1 von %2</translation>
    </message>
    <message>
        <source>etcd is out of space: it takes no writes, so nobody could take over the cluster.</source>
        <translation>etcd hat keinen Platz mehr: es nimmt nichts Neues an, also könnte niemand den Cluster übernehmen.</translation>
    </message>
    <message>
        <source>%1 takes no new connections: %2.</source>
        <translation>%1 nimmt keine neuen Verbindungen an: %2.</translation>
    </message>
    <message>
        <source>Patroni sees nothing of it, as it keeps its connection</source>
        <translation>Patroni merkt davon nichts, da es seine Verbindung behält</translation>
    </message>
    <message>
        <source>Look at the load, the memory and the disks of %1. If it stays so, switch the host off: another member takes over.</source>
        <translation>Last, Speicher und Platten von %1 ansehen. Bleibt es so, den Host ausschalten: dann übernimmt ein anderes Mitglied.</translation>
    </message>
    <message>
        <source>Look at the load, the memory and the disks of %1, and at PostgreSQL’s log.</source>
        <translation>Last, Speicher und Platten von %1 ansehen, und das Protokoll von PostgreSQL.</translation>
    </message>
    <message>
        <source>%1 takes no new connections: every one is in use.</source>
        <translation>%1 nimmt keine neuen Verbindungen an: alle sind vergeben.</translation>
    </message>
    <message>
        <source>End sessions that do nothing, or stop the application that opens so many.</source>
        <translation>Sitzungen beenden, die nichts tun, oder die Anwendung anhalten, die so viele öffnet.</translation>
    </message>
    <message>
        <source>%1: PostgreSQL lets nobody in who could tell how it is: %2.</source>
        <translation>%1: PostgreSQL lässt niemanden ein, der sagen könnte, wie es ihm geht: %2.</translation>
    </message>
    <message>
        <source>Let the system’s user postgres log in over the local socket (“local all postgres peer” in pg_hba.conf).</source>
        <translation>Den Systembenutzer postgres über den lokalen Socket anmelden lassen („local all postgres peer“ in pg_hba.conf).</translation>
    </message>
    <message>
        <source>Whether %1 takes connections could not be tried: %2.</source>
        <translation>Ob %1 Verbindungen annimmt, ließ sich nicht prüfen: %2.</translation>
    </message>
    <message>
        <source>Run psql on %1 as the user postgres.</source>
        <translation>psql auf %1 als Benutzer postgres ausführen.</translation>
    </message>
    <message>
        <source>the last %1 are for superusers</source>
        <translation>die letzten %1 sind für Superuser</translation>
    </message>
    <message>
        <source>End sessions that do nothing, or stop the application that opens so many. To raise max_connections takes a restart.</source>
        <translation>Sitzungen beenden, die nichts tun, oder die Anwendung anhalten, die so viele öffnet. max_connections zu erhöhen braucht einen Neustart.</translation>
    </message>
    <message>
        <source>the replication slot %1 keeps %2 of WAL, for somebody who does not fetch it</source>
        <translation>der Replikationsslot %1 hält %2 WAL für jemanden, der es nicht abholt</translation>
    </message>
    <message>
        <source>Make room or grow the disk: etcd ends when it is full, and its vote is gone.</source>
        <translation>Platz schaffen oder die Platte vergrößern: ist sie voll, endet etcd, und seine Stimme fehlt.</translation>
    </message>
    <message>
        <source>Make room or grow the disk: the system and the services write their files and logs there.</source>
        <translation>Platz schaffen oder die Platte vergrößern: System und Dienste schreiben dort ihre Dateien und Protokolle.</translation>
    </message>
    <message>
        <source>%1: %2 has room for %3 more files only, however large it is.</source>
        <translation>%1: %2 hat nur noch für %3 Dateien Platz, so groß es auch ist.</translation>
    </message>
    <message>
        <source>its inodes are used up by many small files</source>
        <translation>viele kleine Dateien haben seine Inodes aufgebraucht</translation>
    </message>
    <message>
        <source>Find the directory with most files (du --inodes -x %1), and remove what nobody needs.</source>
        <translation>Das Verzeichnis mit den meisten Dateien suchen (du --inodes -x %1) und entfernen, was niemand braucht.</translation>
    </message>
    <message>
        <source>%1: %2 WAL files (%3) wait to be archived, the oldest for %4.</source>
        <translation>%1: %2 WAL-Dateien (%3) warten auf das Archiv, die älteste seit %4.</translation>
    </message>
    <message>
        <source>At this pace its disk is full in %1.</source>
        <translation>Geht es so weiter, ist seine Platte in %1 voll.</translation>
    </message>
    <message>
        <source>more is written than the repository takes in the same time</source>
        <translation>es wird mehr geschrieben, als das Repository in derselben Zeit aufnimmt</translation>
    </message>
    <message>
        <source>%1: port %2 leads to nobody: whoever reads there is locked out.</source>
        <translation>%1: Port %2 führt zu niemandem: wer dort liest, ist ausgesperrt.</translation>
    </message>
    <message>
        <source>it has no replica that serves</source>
        <translation>es hat keine Replika, die dient</translation>
    </message>
    <message>
        <source>Bring a replica back. Until then, port %1 takes readers, too.</source>
        <translation>Eine Replika zurückbringen. Bis dahin nimmt Port %1 auch Leser an.</translation>
    </message>
    <message>
        <source>%1 takes no new connections: %2 of %3 are in use.</source>
        <translation>%1 nimmt keine neuen Verbindungen an: %2 von %3 sind vergeben.</translation>
    </message>
    <message>
        <source>another server has PostgreSQL’s port on %1</source>
        <translation>ein anderer Server hat den Port von PostgreSQL auf %1</translation>
    </message>
    <message>
        <source>Deploy again: the plan names that server, and keeps Debian’s own away for good.</source>
        <translation>Erneut ausrollen: Der Plan nennt diesen Server und hält Debians eigenen auf Dauer fern.</translation>
    </message>
    <message>
        <source>%1 cannot start: %2 has port %3.</source>
        <translation>%1 kann nicht starten: %2 hat Port %3.</translation>
    </message>
    <message>
        <source>it is no server of this cluster</source>
        <translation>er gehört nicht zu diesem Cluster</translation>
    </message>
    <message>
        <source>Deploy again: that stops it and keeps it from starting with the host. Its data stay.</source>
        <translation>Erneut ausrollen: Das hält ihn an und lässt ihn nicht mehr mit dem Host starten. Seine Daten bleiben.</translation>
    </message>
    <message>
        <source>Stop it, and keep it from starting with the host.</source>
        <translation>Halten Sie ihn an, und lassen Sie ihn nicht mehr mit dem Host starten.</translation>
    </message>
    <message>
        <source>At the next boot of %1, PostgreSQL %2 takes port %3.</source>
        <translation>Beim nächsten Start von %1 nimmt PostgreSQL %2 Port %3.</translation>
    </message>
    <message>
        <source>Debian starts it before this cluster’s server, which then cannot start</source>
        <translation>Debian startet ihn vor dem Server dieses Clusters, der dann nicht starten kann</translation>
    </message>
    <message>
        <source>Deploy again: that keeps it from starting. Its data stay.</source>
        <translation>Erneut ausrollen: Dann startet er nicht mehr. Seine Daten bleiben.</translation>
    </message>
    <message>
        <source>what the update has mended takes effect with a restart</source>
        <translation>was die Aktualisierung behoben hat, wirkt erst nach einem Neustart</translation>
    </message>
    <message>
        <source>%1 runs PostgreSQL %2, and %3 is installed.</source>
        <translation>Auf %1 läuft PostgreSQL %2, und %3 ist installiert.</translation>
    </message>
    <message>
        <source>%1 runs Patroni %2, and %3 is installed.</source>
        <translation>Auf %1 läuft Patroni %2, und %3 ist installiert.</translation>
    </message>
    <message>
        <source>%1: %2 of %3 connections are in use.</source>
        <translation>%1: %2 von %3 Verbindungen sind belegt.</translation>
    </message>
    <message>
        <source>Correct it before the next restart.</source>
        <translation>Vor dem nächsten Neustart korrigieren.</translation>
    </message>
    <message>
        <source>If you can, bring back %1 first, which may have newer rows.</source>
        <translation>Wenn möglich, zuerst %1 zurückbringen: Dort können neuere Zeilen sein.</translation>
    </message>
    <message>
        <source>%1 does not get through to PostgreSQL on %2: clients hang.</source>
        <translation>%1 kommt nicht zu PostgreSQL auf %2 durch: Clients hängen.</translation>
    </message>
    <message>
        <source>Patroni’s port %1 is open to it, PostgreSQL’s port %2 is not</source>
        <translation>Patronis Port %1 ist für ihn offen, PostgreSQLs Port %2 nicht</translation>
    </message>
    <message>
        <source>Let %1 reach port %2 of %3: a firewall between them, or one on %3, stops it.</source>
        <translation>%1 muss Port %2 von %3 erreichen: Eine Firewall dazwischen oder auf %3 verhindert es.</translation>
    </message>
    <message numerus="yes">
        <source>%1: %n page(s) of the database %2 were damaged when they were read.</source>
        <translation>
            <numerusform>%1: %n Seite der Datenbank %2 war beim Lesen beschädigt.</numerusform>
            <numerusform>%1: %n Seiten der Datenbank %2 waren beim Lesen beschädigt.</numerusform>
        </translation>
    </message>
    <message>
        <source>their checksum is wrong: its disk, its memory or a program has changed the data</source>
        <translation>ihre Prüfsumme stimmt nicht: Platte, Arbeitsspeicher oder ein Programm hat die Daten verändert</translation>
    </message>
    <message>
        <source>Switch over to a member without such an alert, then copy %1 anew (reinitialize). Keep the last good backup.</source>
        <translation>Zu einem Mitglied ohne diese Meldung wechseln, dann %1 neu kopieren (neu initialisieren). Die letzte gute Sicherung aufheben.</translation>
    </message>
    <message>
        <source>Copy %1 anew (reinitialize). If it happens again, its disk or its memory is at fault.</source>
        <translation>%1 neu kopieren (neu initialisieren). Kommt es wieder vor, liegt es an Platte oder Arbeitsspeicher.</translation>
    </message>
    <message>
        <source>The database %1 takes no more writes after another %2 million transactions.</source>
        <translation>Die Datenbank %1 nimmt nach weiteren %2 Millionen Transaktionen nichts mehr an.</translation>
    </message>
    <message>
        <source>autovacuum does not get to its oldest rows: a transaction that stays open, a prepared one or a replication slot holds it back, or it is too slow</source>
        <translation>Autovacuum kommt nicht an ihre ältesten Zeilen: Eine offen gebliebene oder vorbereitete Transaktion oder ein Replikations-Slot hält es auf, oder es ist zu langsam</translation>
    </message>
    <message>
        <source>End what holds it back (pg_stat_activity, pg_prepared_xacts, pg_replication_slots), then VACUUM (FREEZE) in %1.</source>
        <translation>Beenden, was es aufhält (pg_stat_activity, pg_prepared_xacts, pg_replication_slots), dann VACUUM (FREEZE) in %1.</translation>
    </message>
    <message>
        <source>%1 applies nothing of what the leader writes: its replay is paused.</source>
        <translation>%1 wendet nichts von dem an, was der Leader schreibt: Das Nachspielen ist angehalten.</translation>
    </message>
    <message>
        <source>somebody has called pg_wal_replay_pause(); who reads there sees old data, and its disk fills</source>
        <translation>jemand hat pg_wal_replay_pause() aufgerufen; wer dort liest, sieht alte Daten, und die Platte füllt sich</translation>
    </message>
    <message>
        <source>On %1: SELECT pg_wal_replay_resume().</source>
        <translation>Auf %1: SELECT pg_wal_replay_resume().</translation>
    </message>
    <message>
        <source>Patroni on %1 hangs: it runs, and does not answer.</source>
        <translation>Patroni auf %1 hängt: Es läuft und antwortet nicht.</translation>
    </message>
    <message>
        <source>its PostgreSQL goes on as it was, and nobody looks after it</source>
        <translation>sein PostgreSQL läuft weiter wie bisher, und niemand kümmert sich darum</translation>
    </message>
    <message>
        <source>Stop it and start it again: howdahctl stop PROJECT %1 patroni, then howdahctl start PROJECT %1 patroni.</source>
        <translation>Anhalten und wieder starten: howdahctl stop PROJEKT %1 patroni, dann howdahctl start PROJEKT %1 patroni.</translation>
    </message>
    <message>
        <source>On %1, %2 does not start with the host.</source>
        <translation>Auf %1 startet %2 nicht mit dem Host.</translation>
    </message>
    <message>
        <source>somebody has switched that off; it runs until the next boot</source>
        <translation>jemand hat das abgeschaltet; es läuft bis zum nächsten Neustart</translation>
    </message>
    <message>
        <source>Deploy again: that switches it on.</source>
        <translation>Erneut bereitstellen: Das schaltet es ein.</translation>
    </message>
    <message>
        <source>Backups: the timer %1 is off on %2.</source>
        <translation>Sicherungen: Der Timer %1 ist auf %2 aus.</translation>
    </message>
    <message>
        <source>while %1 leads, nobody makes these backups</source>
        <translation>solange %1 führt, macht niemand diese Sicherungen</translation>
    </message>
    <message>
        <source>Take it back on %1 (ALTER SYSTEM RESET %2; SELECT pg_reload_conf()), or give it to all members: it can be a parameter of the project.</source>
        <translation>Auf %1 zurücknehmen (ALTER SYSTEM RESET %2; SELECT pg_reload_conf()) oder allen Mitgliedern geben: Es kann ein Parameter des Projekts sein.</translation>
    </message>
    <message>
        <source>%1 says: %2</source>
        <translation>%1 sagt: %2</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 s ahead of that of %3.</source>
        <translation>Die Uhr von %1 geht gegenüber der von %3 um %2 s vor.</translation>
    </message>
    <message>
        <source>The clock of %1 is %2 s behind that of %3.</source>
        <translation>Die Uhr von %1 geht gegenüber der von %3 um %2 s nach.</translation>
    </message>
    <message>
        <source>This computer’s clock is %1 s behind that of %2.</source>
        <translation>Die Uhr dieses Computers geht gegenüber der von %2 um %1 s nach.</translation>
    </message>
    <message>
        <source>This computer’s clock is %1 s ahead of that of %2.</source>
        <translation>Die Uhr dieses Computers geht gegenüber der von %2 um %1 s vor.</translation>
    </message>
    <message>
        <source>See which of the two is wrong: timedatectl.</source>
        <translation>Nachsehen, welche der beiden falsch geht: timedatectl.</translation>
    </message>
    <message>
        <source>Copy it anew now: howdahctl reinit PROJECT %1.</source>
        <translation>Kopieren Sie ihn jetzt neu: howdahctl reinit PROJECT %1.</translation>
    </message>
    <message>
        <source>a running leader goes on only while every member confirms it</source>
        <translation>ein laufender Leader macht nur weiter, solange jedes Mitglied ihn bestätigt</translation>
    </message>
    <message>
        <source>a running leader becomes read-only after ttl</source>
        <translation>ein laufender Leader nimmt nach ttl nur noch Lesezugriffe an</translation>
    </message>
    <message>
        <source>%1 run, and do not reach each other</source>
        <translation>%1 laufen und erreichen einander nicht</translation>
    </message>
    <message>
        <source>etcd: %1 of %2 run, %3 have to agree: Patroni cannot choose a leader.</source>
        <translation>etcd: %1 von %2 laufen, %3 müssen sich einig sein: Patroni kann keinen Leader bestimmen.</translation>
    </message>
    <message>
        <source>Let them reach each other on TCP %1.</source>
        <translation>Lassen Sie sie einander über TCP %1 erreichen.</translation>
    </message>
    <message>
        <source>Nothing of cluster %1 is on its hosts yet.</source>
        <translation>Auf den Hosts ist noch nichts vom Cluster %1.</translation>
    </message>
    <message>
        <source>Deploy it (Review in the window, or howdahctl deploy).</source>
        <translation>Rollen Sie ihn aus (Prüfen im Fenster, oder howdahctl deploy).</translation>
    </message>
    <message>
        <source>A switchover to %1 is scheduled for %2.</source>
        <translation>Ein Switchover auf %1 ist für %2 geplant.</translation>
    </message>
    <message>
        <source>it leads: if it is down, nobody can write until another member takes over, within %1 s</source>
        <translation>er ist der Leader: Ist er aus, kann niemand schreiben, bis binnen %1 s ein anderes Mitglied übernimmt</translation>
    </message>
    <message>
        <source>no other load balancer is there: if it is down, clients that come through it are locked out</source>
        <translation>es gibt keinen anderen Load-Balancer: Ist er aus, sind Clients ausgesperrt, die über ihn kommen</translation>
    </message>
    <message>
        <source>old copies of the data lie beside them (%1): remove those that nobody needs</source>
        <translation>daneben liegen alte Kopien der Daten (%1): Entfernen Sie die, die niemand braucht</translation>
    </message>
    <message>
        <source>Bring it into force, one host after another: howdahctl update PROJECT.</source>
        <translation>In Kraft setzen, ein Host nach dem anderen: howdahctl update PROJECT.</translation>
    </message>
    <message>
        <source>%1 still runs code that an update has replaced: %2.</source>
        <translation>Auf %1 läuft noch Code, den ein Update ersetzt hat: %2.</translation>
    </message>
    <message>
        <source>the leader is newer than a replica, which may not understand all of its WAL</source>
        <translation>der Leader ist neuer als eine Replika, die vielleicht nicht sein ganzes WAL versteht</translation>
    </message>
    <message>
        <source>with Patroni 4 beside one before 3.1, a failover may not happen</source>
        <translation>mit Patroni 4 neben einem vor 3.1 kann ein Failover ausbleiben</translation>
    </message>
    <message>
        <source>voters of etcd may be one minor version apart, and no more</source>
        <translation>die Stimmen von etcd dürfen höchstens eine Nebenversion auseinander sein</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>%1 runs in several versions: %2.</source>
        <translation>%1 läuft in mehreren Versionen: %2.</translation>
    </message>
    <message>
        <source>not every host is updated yet; these versions work together</source>
        <translation>noch ist nicht jeder Host aktualisiert; diese Versionen passen zusammen</translation>
    </message>
    <message>
        <source>Bring the others up to date: howdahctl update PROJECT.</source>
        <translation>Aktualisieren Sie die übrigen: howdahctl update PROJEKT.</translation>
    </message>
    <message>
        <source>Somebody has run “pgbackrest stop” on %1. If that is over, remove its stop file: %2</source>
        <translation>Jemand hat auf %1 „pgbackrest stop“ ausgeführt. Ist das erledigt, entfernen Sie die Stoppdatei: %2</translation>
    </message>
    <message>
        <source>%1 gets no WAL, although it says that it streams.</source>
        <translation>%1 bekommt kein WAL, obwohl es Streaming meldet.</translation>
    </message>
    <message>
        <source>no member has a connection of it; its readers see old data</source>
        <translation>kein Mitglied hat eine Verbindung von ihm; seine Leser sehen alte Daten</translation>
    </message>
    <message>
        <source>It connects anew within a minute. If not, look at its network and at PostgreSQL’s log on %1.</source>
        <translation>Es verbindet sich binnen einer Minute neu. Sehen Sie sonst nach seinem Netz und in das Log von PostgreSQL auf %1.</translation>
    </message>
    <message>
        <source>Find the error of archive_command in the PostgreSQL log on %1. The command must work on every member.</source>
        <translation>Suchen Sie den Fehler von archive_command im Log von PostgreSQL auf %1. Der Befehl muss auf jedem Mitglied funktionieren.</translation>
    </message>
    <message>
        <source>the repository does not answer: archive_command waits for it, and nothing after the last archived WAL can be restored</source>
        <translation>das Repository antwortet nicht: archive_command wartet darauf, und nichts nach dem letzten archivierten WAL lässt sich wiederherstellen</translation>
    </message>
    <message>
        <source>Backups: %1 cannot read the repository: %2.</source>
        <translation>Backups: %1 kann das Repository nicht lesen: %2.</translation>
    </message>
    <message>
        <source>archiving and backups fail while it is the leader, and it cannot run a restore</source>
        <translation>Archivierung und Backups schlagen fehl, solange dieses Mitglied der Leader ist, und es kann keine Wiederherstellung ausführen</translation>
    </message>
    <message>
        <source>Deploy to restore its pgBackRest configuration. If the error remains, check that host&apos;s instance role and route to the bucket, or its mount of the repository.</source>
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
        <source>the server’s files in /dev/shm were removed, for example by RemoveIPC of systemd-logind</source>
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
        <source>inserts fail when it reaches the limit</source>
        <translation>an der Grenze schlagen Einfügungen fehl</translation>
    </message>
    <message>
        <source>Roles with an MD5 password cannot log in with it: %1.</source>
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
        <source>queries ignore damaged pages and can return wrong results</source>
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
        <source>it is the leader, and automatic failover is paused: if it is down, clients cannot write until you resume or fail over</source>
        <translation>er ist der Leader, und der automatische Failover ist pausiert: Ist er ausgefallen, können Clients erst wieder schreiben, wenn Sie fortsetzen oder einen Failover ausführen</translation>
    </message>
    <message>
        <source>it did not follow the last change of leader; after a crash of the old leader, it may be waiting for the rest of an incomplete WAL record</source>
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
        <source>the data directory is on that disk, which was missing or late at boot, or was unmounted</source>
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
        <source>Resume automatic failover: in Monitor, or howdahctl resume PROJECT.</source>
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
        <source>the project file may be out of date; only what Patroni reports about this member is known</source>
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
        <source>it cannot be restored to the present</source>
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
        <source>more WAL was written since backup %1</source>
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
        <source>files were removed from the repository, for example by a lifecycle rule of the bucket</source>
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
        <source>it is invalidated after another %1</source>
        <translation>nach weiteren %1 wird er ungültig</translation>
    </message>
    <message>
        <source>WAL accumulates until the disk is full</source>
        <translation>WAL sammelt sich an, bis die Platte voll ist</translation>
    </message>
    <message>
        <source>Check that its consumer is running and keeps up.</source>
        <translation>Prüfen Sie, ob sein Abnehmer läuft und Schritt hält.</translation>
    </message>
    <message>
        <source>End the transaction, or terminate the session: howdahctl activity PROJECT %1 --terminate %2.</source>
        <translation>Beenden Sie die Transaktion oder die Sitzung: howdahctl activity PROJECT %1 --terminate %2.</translation>
    </message>
    <message>
        <source>%1: session %2 of %3 has been idle in a transaction for %4.</source>
        <translation>%1: Die Sitzung %2 von %3 ist in einer Transaktion untätig (Dauer: %4).</translation>
    </message>
    <message>
        <source>it keeps its locks and can prevent VACUUM from removing dead rows</source>
        <translation>sie behält ihre Sperren und kann VACUUM daran hindern, tote Zeilen zu entfernen</translation>
    </message>
    <message>
        <source>%1: session %2 of %3 has been waiting for a lock for %4.</source>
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
        <source>session %1 holds back the xmin horizon</source>
        <translation>die Sitzung %1 hält den xmin-Horizont zurück</translation>
    </message>
    <message>
        <source>standby %1 holds back the xmin horizon</source>
        <translation>der Standby %1 hält den xmin-Horizont zurück</translation>
    </message>
    <message>
        <source>End the oldest transaction on that standby.</source>
        <translation>Beenden Sie die älteste Transaktion auf diesem Standby.</translation>
    </message>
    <message>
        <source>replication slot %1 holds back the xmin horizon</source>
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
        <source>it keeps its locks and prevents VACUUM from removing dead rows, even after a restart</source>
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
        <source>%1 did not answer</source>
        <translation>%1 hat nicht geantwortet</translation>
    </message>
    <message>
        <source>it has no leader</source>
        <translation>er hat keinen Leader</translation>
    </message>
    <message>
        <source>no member lists %1</source>
        <translation>kein Mitglied führt %1 auf</translation>
    </message>
    <message>
        <source>%1 takes no new connections</source>
        <translation>%1 nimmt keine neuen Verbindungen an</translation>
    </message>
    <message>
        <source>%1 of %2 etcd voters are healthy</source>
        <translation>%1 von %2 Stimmen in etcd sind gesund</translation>
    </message>
    <message>
        <source>etcd takes no writes (alarm %1)</source>
        <translation>etcd nimmt nichts Neues an (Alarm %1)</translation>
    </message>
    <message>
        <source>its members are on different timelines</source>
        <translation>seine Mitglieder sind auf verschiedenen Timelines</translation>
    </message>
    <message>
        <source>howdahctl status %1 shows how it goes on; howdahctl logs %1 MEMBER says why</source>
        <translation>howdahctl status %1 zeigt, wie es weitergeht; howdahctl logs %1 MEMBER sagt, warum</translation>
    </message>
    <message>
        <source>%1 runs and does not stream; howdahctl logs says why. If it repeats &quot;invalid record length&quot;, the member&apos;s WAL went another way than the leader&apos;s, as after a power cut right behind its first copy: copy it anew with howdahctl reinit %2 %1</source>
        <translation>%1 läuft und streamt nicht; howdahctl logs sagt, warum. Wiederholt sich dort „invalid record length“, ging das WAL des Mitglieds einen anderen Weg als das des Leaders, etwa nach einem Stromausfall gleich nach seiner ersten Kopie: Kopieren Sie es neu mit howdahctl reinit %2 %1</translation>
    </message>
    <message>
        <source>the journal %1 could not be written: %2</source>
        <translation>das Journal %1 ließ sich nicht schreiben: %2</translation>
    </message>
    <message>
        <source>the configuration is a list of keys and values</source>
        <translation>die Konfiguration besteht aus Schlüsseln und Werten</translation>
    </message>
    <message>
        <source>write and read through %1</source>
        <translation>über %1 schreiben und lesen</translation>
    </message>
    <message>
        <source>the cluster does not serve through %1 (ports %2 and %3)</source>
        <translation>der Cluster bedient über %1 keine Clients (Ports %2 und %3)</translation>
    </message>
    <message>
        <source>look at HAProxy&apos;s statistics page and at `pc list %1` on a member</source>
        <translation>sehen Sie sich die Statistikseite von HAProxy an, und auf einem Mitglied `pc list %1`</translation>
    </message>
    <message>
        <source>what answers through %1 is no leader with its replicas</source>
        <translation>was über %1 antwortet, ist kein Leader mit seinen Replikas</translation>
    </message>
    <message>
        <source>Patroni does not answer: %1</source>
        <translation>Patroni antwortet nicht: %1</translation>
    </message>
    <message>
        <source>look at the state of its service on that host</source>
        <translation>prüfen Sie den Zustand seines Dienstes auf diesem Host</translation>
    </message>
    <message>
        <source>what answers there is no HTTP server</source>
        <translation>was dort antwortet, ist kein HTTP-Server</translation>
    </message>
    <message>
        <source>etcd did not answer on this host: add the etcd members on the Hosts page.</source>
        <translation>etcd hat auf diesem Host nicht geantwortet: Tragen Sie die etcd-Mitglieder auf der Seite „Hosts“ ein.</translation>
    </message>
    <message>
        <source>No Patroni answers on port %1 of %2.</source>
        <translation>Auf Port %1 von %2 antwortet kein Patroni.</translation>
    </message>
    <message>
        <source>It answers, but does not list its members: is it older than version 3?</source>
        <translation>Es antwortet, nennt aber seine Mitglieder nicht: Ist es älter als Version 3?</translation>
    </message>
    <message>
        <source>Is this a member of the cluster, and is this the port of its REST API?</source>
        <translation>Ist das ein Mitglied des Clusters, und ist das der Port seiner REST-API?</translation>
    </message>
    <message>
        <source>%1 is a member of a standby cluster.</source>
        <translation>%1 ist Mitglied eines Standby-Clusters.</translation>
    </message>
    <message>
        <source>Howdah watches clusters that take writes: connect to the one that it copies.</source>
        <translation>Howdah beobachtet Cluster, die Schreibzugriffe annehmen: Verbinden Sie sich mit dem Cluster, den dieser kopiert.</translation>
    </message>
    <message>
        <source>Patroni on %1 lists no members.</source>
        <translation>Patroni auf %1 nennt keine Mitglieder.</translation>
    </message>
    <message>
        <source>This Patroni does not tell the name of its cluster: enter it on the Hosts page.</source>
        <translation>Dieses Patroni nennt den Namen seines Clusters nicht: Tragen Sie ihn auf der Seite „Hosts“ ein.</translation>
    </message>
    <message>
        <source>The cluster has no leader at the moment.</source>
        <translation>Der Cluster hat gerade keinen Leader.</translation>
    </message>
    <message>
        <source>%1: reached at the addresses that the cluster uses; change them on the Hosts page if this computer needs others.</source>
        <translation>%1: erreicht unter den Adressen, die der Cluster benutzt; ändern Sie sie auf der Seite „Hosts“, wenn dieser Rechner andere braucht.</translation>
    </message>
    <message>
        <source>Patroni knows no load balancers: add them on the Hosts page.</source>
        <translation>Patroni kennt keine Load-Balancer: Tragen Sie sie auf der Seite „Hosts“ ein.</translation>
    </message>
    <message>
        <source>No backups were found: if there are some, describe them on the Backups page.</source>
        <translation>Es wurden keine Backups gefunden: Gibt es welche, beschreiben Sie sie auf der Seite „Backups“.</translation>
    </message>
    <message>
        <source>PostgreSQL did not tell what its sessions do</source>
        <translation>PostgreSQL hat nicht gesagt, was seine Sitzungen tun</translation>
    </message>
    <message>
        <source>PostgreSQL on %1 does not tell what it does</source>
        <translation>PostgreSQL auf %1 sagt nicht, was es tut</translation>
    </message>
    <message>
        <source>see the member’s state and its log</source>
        <translation>sehen Sie nach dem Zustand des Mitglieds und in sein Log</translation>
    </message>
    <message>
        <source>This server has not loaded pg_stat_statements</source>
        <translation>Dieser Server hat pg_stat_statements nicht geladen</translation>
    </message>
    <message>
        <source>add it to the extensions of the project and of a database, deploy, and restart the members</source>
        <translation>nehmen Sie es in die Erweiterungen des Projekts und einer Datenbank auf, rollen Sie aus und starten Sie die Mitglieder neu</translation>
    </message>
    <message>
        <source>The extension pg_stat_statements is neither in the database postgres nor in the busiest others</source>
        <translation>Die Erweiterung pg_stat_statements ist weder in der Datenbank postgres noch in den meistbenutzten anderen</translation>
    </message>
    <message>
        <source>run CREATE EXTENSION pg_stat_statements in the database postgres, on the leader</source>
        <translation>führen Sie auf dem Leader in der Datenbank postgres CREATE EXTENSION pg_stat_statements aus</translation>
    </message>
    <message>
        <source>PostgreSQL did not tell its queries</source>
        <translation>PostgreSQL hat seine Abfragen nicht genannt</translation>
    </message>
    <message>
        <source>The journal %1 could not be read: %2</source>
        <translation>Das Journal %1 ließ sich nicht lesen: %2</translation>
    </message>
    <message>
        <source>Of the journal %1 only the end was read</source>
        <translation>Vom Journal %1 wurde nur das Ende gelesen</translation>
    </message>
    <message>
        <source>The journal %1 has damaged lines</source>
        <translation>Das Journal %1 hat beschädigte Zeilen</translation>
    </message>
    <message>
        <source>Howdah did not make this cluster: it can be watched and steered, and not deployed to. “Take over PostgreSQL…” moves it to Howdah.</source>
        <translation>Howdah hat diesen Cluster nicht angelegt: Er lässt sich beobachten und steuern, aber nicht ausrollen. „PostgreSQL übernehmen…“ holt ihn zu Howdah.</translation>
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
        <source>end session %1</source>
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
        <source>%1 is: %2</source>
        <translation>%1 ist: %2</translation>
    </message>
    <message>
        <source>%1 %2 of %3:%4</source>
        <translation>%1 %2 an %3:%4</translation>
    </message>
    <message>
        <source>%1 is no load balancer of this cluster: it stays a client.</source>
        <translation>%1 ist kein Load-Balancer dieses Clusters: Er bleibt ein Client.</translation>
    </message>
    <message>
        <source>HAProxy&apos;s file on %1 cannot be read: %2</source>
        <translation>Die Datei von HAProxy auf %1 ist nicht zu lesen: %2</translation>
    </message>
    <message>
        <source>HAProxy&apos;s file on %1 was changed by hand, and these ports could not be read from it: %2. Set them on the Network page.</source>
        <translation>Die Datei von HAProxy auf %1 wurde von Hand geändert, und diese Ports waren darin nicht zu lesen: %2. Tragen Sie sie auf der Seite Netzwerk ein.</translation>
    </message>
    <message>
        <source>Its databases could not be read: name them on the PostgreSQL page.</source>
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
        <source>Patroni on %1 does not answer</source>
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
        <source>Free space on the host (df -h shows where), then run again.</source>
        <translation>Schaffen Sie Platz auf dem Host (df -h zeigt, wo), und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>a file system on the host is read-only</source>
        <translation>ein Dateisystem auf dem Host ist schreibgeschützt</translation>
    </message>
    <message>
        <source>Look at dmesg for disk errors; repair and remount the file system, then run again.</source>
        <translation>Suchen Sie in dmesg nach Plattenfehlern; reparieren Sie das Dateisystem, hängen Sie es neu ein, und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>the host ran out of memory</source>
        <translation>dem Host ging der Arbeitsspeicher aus</translation>
    </message>
    <message>
        <source>Give the host more memory or lower the memory settings, then run again.</source>
        <translation>Geben Sie dem Host mehr Arbeitsspeicher, oder verringern Sie die Speichereinstellungen; starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>the host is going down: somebody reboots it or switches it off</source>
        <translation>der Host fährt herunter: Jemand startet ihn neu oder schaltet ihn ab</translation>
    </message>
    <message>
        <source>Wait until it is up again, then run again.</source>
        <translation>Warten Sie, bis er wieder läuft, und starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>the data directory is incomplete, and Patroni copies nothing while the cluster is paused</source>
        <translation>das Datenverzeichnis ist unvollständig, und Patroni kopiert nichts, solange der Cluster pausiert ist</translation>
    </message>
    <message>
        <source>Resume it (howdahctl resume), then run again.</source>
        <translation>Setzen Sie ihn fort (howdahctl resume), und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>the data directory is incomplete, and nobody leads the cluster whose data could be copied</source>
        <translation>das Datenverzeichnis ist unvollständig, und es gibt keinen Leader, dessen Daten sich kopieren ließen</translation>
    </message>
    <message>
        <source>Bring a leader back first: howdahctl recover reads what every member has left.</source>
        <translation>Holen Sie zuerst einen Leader zurück: howdahctl recover liest, was jedes Mitglied noch hat.</translation>
    </message>
    <message>
        <source>the data went another way than the cluster&apos;s, and nobody leads from whom they could be rewound</source>
        <translation>die Daten gingen einen anderen Weg als die des Clusters, und es gibt keinen Leader, von dem aus sie sich zurückspulen ließen</translation>
    </message>
    <message>
        <source>Patroni was cut off from etcd while it made the cluster</source>
        <translation>Patroni verlor die Verbindung zu etcd, während es den Cluster anlegte</translation>
    </message>
    <message>
        <source>Run again: the cluster is finished then.</source>
        <translation>Starten Sie den Vorgang erneut: Der Cluster wird dann fertiggestellt.</translation>
    </message>
    <message>
        <source>PostgreSQL runs, but no member takes the lead</source>
        <translation>PostgreSQL läuft, aber kein Mitglied übernimmt die Führung</translation>
    </message>
    <message>
        <source>Patroni&apos;s log says why (howdahctl logs): a pause, tags, or a synchronous member that is missing.</source>
        <translation>Das Log von Patroni sagt, warum (howdahctl logs): eine Pause, Tags oder ein synchrones Mitglied, das fehlt.</translation>
    </message>
    <message>
        <source>what an interrupted copy left (%1) leaves no room for another one</source>
        <translation>was eine abgebrochene Kopie hinterlassen hat (%1), lässt keinen Platz für eine neue</translation>
    </message>
    <message>
        <source>Look at %2 on this host and remove it, then run again.</source>
        <translation>Sehen Sie sich %2 auf diesem Host an, und entfernen Sie es; starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>the data directory is incomplete, and a program uses %1</source>
        <translation>das Datenverzeichnis ist unvollständig, und ein Programm benutzt %1</translation>
    </message>
    <message>
        <source>Is it being restored? Patroni was stopped on this host and stays so: wait for that program&apos;s end, then run again.</source>
        <translation>Wird es gerade wiederhergestellt? Patroni wurde auf diesem Host angehalten und bleibt es: Warten Sie, bis das Programm endet, und starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>etcd remembers an earlier cluster of this name, whose data no member has</source>
        <translation>etcd kennt noch einen früheren Cluster dieses Namens, dessen Daten kein Mitglied hat</translation>
    </message>
    <message>
        <source>Bring the data back if it can be had (is a disk not mounted, or was the directory moved aside?). To begin with an empty cluster instead, make Patroni forget the old one: pc remove, with the cluster&apos;s name, on this host.</source>
        <translation>Holen Sie die Daten zurück, wenn das geht (ist eine Platte nicht eingehängt, oder wurde das Verzeichnis umbenannt?). Um stattdessen mit einem leeren Cluster zu beginnen, lassen Sie Patroni den alten vergessen: pc remove mit dem Namen des Clusters, auf diesem Host.</translation>
    </message>
    <message>
        <source>the repository belongs to an earlier cluster %1</source>
        <translation>das Repository gehört zu einem früheren Cluster %1</translation>
    </message>
    <message>
        <source>To have its data back, set backup.start_from_backup in the project. To begin with an empty cluster, set another backup.path: the old backups stay where they are.</source>
        <translation>Um dessen Daten zurückzubekommen, setzen Sie backup.start_from_backup im Projekt. Um mit einem leeren Cluster zu beginnen, setzen Sie einen anderen backup.path: Die alten Backups bleiben, wo sie sind.</translation>
    </message>
    <message>
        <source>nobody leads the cluster, so there is no data to copy</source>
        <translation>der Cluster hat keinen Leader, also gibt es keine Daten zu kopieren</translation>
    </message>
    <message>
        <source>Deploy again when a member leads. Where none comes to lead: howdahctl recover reads what every member has left.</source>
        <translation>Rollen Sie erneut aus, sobald ein Mitglied Leader ist. Wird es keines: howdahctl recover liest, was jedes Mitglied noch hat.</translation>
    </message>
    <message>
        <source>the project wants a watchdog, and this host has none that works</source>
        <translation>das Projekt verlangt einen Watchdog, und dieser Host hat keinen, der funktioniert</translation>
    </message>
    <message>
        <source>A virtual machine can be given one (/dev/watchdog); in a container there is none. Otherwise set patroni.watchdog to automatic, and run again.</source>
        <translation>Eine virtuelle Maschine kann einen bekommen (/dev/watchdog); in einem Container gibt es keinen. Sonst setzen Sie patroni.watchdog auf automatic, und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>the data directory is incomplete, as after an initdb or a copy that was interrupted</source>
        <translation>das Datenverzeichnis ist unvollständig, wie nach einem abgebrochenen initdb oder einer abgebrochenen Kopie</translation>
    </message>
    <message>
        <source>Run again: what an interruption left is then moved aside and made anew. If this comes again, the cluster had a leader once: look at the directory before you move it aside yourself; a replica can be copied anew (howdahctl reinit).</source>
        <translation>Starten Sie den Vorgang erneut: Was ein Abbruch hinterlassen hat, wird dann beiseitegelegt und neu angelegt. Kommt die Meldung wieder, hatte der Cluster schon einmal einen Leader: Sehen Sie sich das Verzeichnis an, bevor Sie es selbst beiseitelegen; eine Replika lässt sich neu kopieren (howdahctl reinit).</translation>
    </message>
    <message>
        <source>the data are on a timeline that the cluster has left behind</source>
        <translation>die Daten sind auf einer Timeline, die der Cluster verlassen hat</translation>
    </message>
    <message>
        <source>A replica: copy it anew (howdahctl reinit). To return there: howdahctl restore with --timeline.</source>
        <translation>Eine Replika: Kopieren Sie sie neu (howdahctl reinit). Um dorthin zurückzukehren: howdahctl restore mit --timeline.</translation>
    </message>
    <message>
        <source>the cluster has tablespaces, which cannot be restored beside it</source>
        <translation>der Cluster hat Tablespaces, und die lassen sich nicht neben ihm wiederherstellen</translation>
    </message>
    <message>
        <source>Restore it by hand: pgbackrest restore with --tablespace-map, while Patroni is stopped on all members.</source>
        <translation>Stellen Sie ihn von Hand wieder her: pgbackrest restore mit --tablespace-map, während Patroni auf allen Mitgliedern angehalten ist.</translation>
    </message>
    <message>
        <source>sudo wants a password</source>
        <translation>sudo verlangt ein Passwort</translation>
    </message>
    <message>
        <source>Give the sudo password in Howdah, or allow the account NOPASSWD in /etc/sudoers.d.</source>
        <translation>Geben Sie das sudo-Passwort in Howdah an, oder erlauben Sie dem Konto NOPASSWD in /etc/sudoers.d.</translation>
    </message>
    <message>
        <source>the account %1 may not use sudo</source>
        <translation>das Konto %1 darf sudo nicht benutzen</translation>
    </message>
    <message>
        <source>Add %1 to the group sudo (or to /etc/sudoers.d), then run again.</source>
        <translation>Nehmen Sie %1 in die Gruppe sudo (oder in /etc/sudoers.d) auf, und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>sudo does not allow %1 this command</source>
        <translation>sudo erlaubt %1 diesen Befehl nicht</translation>
    </message>
    <message>
        <source>Howdah needs all commands as root and postgres; widen the rule in /etc/sudoers.d.</source>
        <translation>Howdah braucht alle Befehle als root und postgres; erweitern Sie die Regel in /etc/sudoers.d.</translation>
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
        <source>Wait for it to end (often unattended-upgrades or apt-daily), then run again.</source>
        <translation>Warten Sie, bis er fertig ist (oft unattended-upgrades oder apt-daily), und starten Sie den Vorgang dann erneut.</translation>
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
        <source>an earlier dpkg was interrupted</source>
        <translation>ein früherer Lauf von dpkg wurde unterbrochen</translation>
    </message>
    <message>
        <source>On the host: dpkg --configure -a. Then run again.</source>
        <translation>Auf dem Host: dpkg --configure -a. Starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>the host&apos;s clock is behind</source>
        <translation>die Uhr des Hosts geht nach</translation>
    </message>
    <message>
        <source>Set the host&apos;s clock (timedatectl, chrony), then run again.</source>
        <translation>Stellen Sie die Uhr des Hosts (timedatectl, chrony), und starten Sie den Vorgang erneut.</translation>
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
        <source>the package source %1 refuses connections</source>
        <translation>die Paketquelle %1 lehnt Verbindungen ab</translation>
    </message>
    <message>
        <source>Check the mirror or the proxy in the host&apos;s apt settings.</source>
        <translation>Prüfen Sie den Mirror oder den Proxy in den apt-Einstellungen des Hosts.</translation>
    </message>
    <message>
        <source>the package source cannot be reached</source>
        <translation>die Paketquelle ist nicht erreichbar</translation>
    </message>
    <message>
        <source>Check the host&apos;s route, firewall and proxy to its package source.</source>
        <translation>Prüfen Sie Route, Firewall und Proxy des Hosts zu seiner Paketquelle.</translation>
    </message>
    <message>
        <source>the package source no longer has a file that is asked for</source>
        <translation>die Paketquelle hat eine verlangte Datei nicht mehr</translation>
    </message>
    <message>
        <source>Refresh the package lists (apt-get update); if it stays, the mirror or the release in sources.list is wrong.</source>
        <translation>Aktualisieren Sie die Paketlisten (apt-get update); bleibt es dabei, stimmt der Mirror oder das Release in sources.list nicht.</translation>
    </message>
    <message>
        <source>the package source, or the proxy before it, answers %2</source>
        <translation>die Paketquelle oder der Proxy davor antwortet mit %2</translation>
    </message>
    <message>
        <source>Check the mirror or the proxy in the host&apos;s apt settings: what does it say of %1?</source>
        <translation>Prüfen Sie den Mirror oder den Proxy in den apt-Einstellungen des Hosts: Was sagt er zu %1?</translation>
    </message>
    <message>
        <source>a package list or file came damaged from the mirror</source>
        <translation>eine Paketliste oder Paketdatei kam beschädigt vom Mirror</translation>
    </message>
    <message>
        <source>Often a caching proxy: clear it or use another mirror, then run again.</source>
        <translation>Oft liegt es an einem Proxy mit Cache: Leeren Sie ihn, oder nehmen Sie einen anderen Mirror; starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>the key of a package source is missing or expired</source>
        <translation>der Schlüssel einer Paketquelle fehlt oder ist abgelaufen</translation>
    </message>
    <message>
        <source>Install the source&apos;s current signing key on the host.</source>
        <translation>Installieren Sie den aktuellen Signaturschlüssel der Quelle auf dem Host.</translation>
    </message>
    <message>
        <source>two entries of the host&apos;s package sources name different keys for %1 %2</source>
        <translation>zwei Einträge in den Paketquellen des Hosts nennen verschiedene Schlüssel für %1 %2</translation>
    </message>
    <message>
        <source>Remove one of them from /etc/apt/sources.list.d, or give both the same Signed-By: until then apt installs nothing.</source>
        <translation>Entfernen Sie einen davon aus /etc/apt/sources.list.d, oder geben Sie beiden dasselbe Signed-By: Bis dahin installiert apt nichts.</translation>
    </message>
    <message>
        <source>the package source is out of date</source>
        <translation>die Paketquelle ist veraltet</translation>
    </message>
    <message>
        <source>Use a mirror that is kept up to date, or check the host&apos;s clock.</source>
        <translation>Nehmen Sie einen Mirror, der aktuell gehalten wird, oder prüfen Sie die Uhr des Hosts.</translation>
    </message>
    <message>
        <source>no package source of the host has %1</source>
        <translation>keine Paketquelle des Hosts hat %1</translation>
    </message>
    <message>
        <source>Check the host&apos;s package sources and the project&apos;s versions, then run again.</source>
        <translation>Prüfen Sie die Paketquellen des Hosts und die Versionen im Projekt, und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>version %1 of %2 is in no package source</source>
        <translation>Version %1 von %2 ist in keiner Paketquelle</translation>
    </message>
    <message>
        <source>Choose a version that the sources have: apt-cache policy %2.</source>
        <translation>Wählen Sie eine Version, die die Quellen haben: apt-cache policy %2.</translation>
    </message>
    <message>
        <source>%1 is in no package source of the host</source>
        <translation>%1 ist in keiner Paketquelle des Hosts</translation>
    </message>
    <message>
        <source>%1 needs %2, which cannot be installed</source>
        <translation>%1 braucht %2, und das lässt sich nicht installieren</translation>
    </message>
    <message>
        <source>Look for held or foreign packages: apt-mark showhold, apt-cache policy.</source>
        <translation>Suchen Sie nach zurückgehaltenen oder fremden Paketen: apt-mark showhold, apt-cache policy.</translation>
    </message>
    <message>
        <source>packages have unmet dependencies</source>
        <translation>Pakete haben unerfüllte Abhängigkeiten</translation>
    </message>
    <message>
        <source>the package %1 could not be set up</source>
        <translation>das Paket %1 ließ sich nicht einrichten</translation>
    </message>
    <message>
        <source>The lines above it name the cause; on the host: dpkg --configure -a.</source>
        <translation>Die Zeilen darüber nennen die Ursache; auf dem Host: dpkg --configure -a.</translation>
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
        <source>%1 already holds a file system</source>
        <translation>%1 enthält schon ein Dateisystem</translation>
    </message>
    <message>
        <source>Howdah never formats over data. Wipe it yourself (wipefs) if it may go.</source>
        <translation>Howdah formatiert nie über Daten hinweg. Löschen Sie es selbst (wipefs), wenn es weg darf.</translation>
    </message>
    <message>
        <source>Look at lsblk on the host: LVM, RAID or a mount may hold it.</source>
        <translation>Sehen Sie sich lsblk auf dem Host an: Vielleicht belegt LVM, RAID oder ein Mount die Platte.</translation>
    </message>
    <message>
        <source>%1 holds no file system that can be mounted like this</source>
        <translation>%1 enthält kein Dateisystem, das sich so einhängen lässt</translation>
    </message>
    <message>
        <source>Compare blkid with the project&apos;s disk settings, and look at dmesg.</source>
        <translation>Vergleichen Sie blkid mit den Platteneinstellungen des Projekts, und sehen Sie in dmesg nach.</translation>
    </message>
    <message>
        <source>the disk %1 is not there</source>
        <translation>die Platte %1 ist nicht da</translation>
    </message>
    <message>
        <source>Compare lsblk -f with the project&apos;s disk settings.</source>
        <translation>Vergleichen Sie lsblk -f mit den Platteneinstellungen des Projekts.</translation>
    </message>
    <message>
        <source>etcd&apos;s member list differs from the cluster that answers</source>
        <translation>die Mitgliederliste von etcd weicht von dem Cluster ab, der antwortet</translation>
    </message>
    <message>
        <source>Members of an earlier cluster answer: compare etcdctl member list with the project, remove stale members.</source>
        <translation>Es antworten Mitglieder eines früheren Clusters: Vergleichen Sie etcdctl member list mit dem Projekt, und entfernen Sie veraltete Mitglieder.</translation>
    </message>
    <message>
        <source>an etcd member belongs to another cluster</source>
        <translation>ein etcd-Mitglied gehört zu einem anderen Cluster</translation>
    </message>
    <message>
        <source>Its data directory is of another cluster. Look at it before you move it away.</source>
        <translation>Sein Datenverzeichnis stammt von einem anderen Cluster. Sehen Sie es sich an, bevor Sie es verschieben.</translation>
    </message>
    <message>
        <source>the etcd member was part of this cluster and lost its data directory</source>
        <translation>das etcd-Mitglied gehörte zu diesem Cluster und hat sein Datenverzeichnis verloren</translation>
    </message>
    <message>
        <source>Run again: while the other voters serve, it is taken in anew.</source>
        <translation>Starten Sie den Vorgang erneut: Solange etcd mit den übrigen Stimmen arbeitet, wird es neu aufgenommen.</translation>
    </message>
    <message>
        <source>etcd&apos;s own name %1 is not in its initial cluster</source>
        <translation>der eigene Name von etcd, %1, steht nicht in seinem initial-cluster</translation>
    </message>
    <message>
        <source>Compare the name in etcd&apos;s settings with the initial cluster.</source>
        <translation>Vergleichen Sie den Namen in den Einstellungen von etcd mit initial-cluster.</translation>
    </message>
    <message>
        <source>the clocks of the etcd hosts differ by %2</source>
        <translation>die Uhren der etcd-Hosts weichen um %2 voneinander ab</translation>
    </message>
    <message>
        <source>Run a time service (chrony) on all hosts, then run again.</source>
        <translation>Betreiben Sie auf allen Hosts einen Zeitdienst (chrony), und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>etcd cannot use its data directory</source>
        <translation>etcd kann sein Datenverzeichnis nicht benutzen</translation>
    </message>
    <message>
        <source>Check owner and mode (etcd, 0700) of the data directory and that its disk is mounted.</source>
        <translation>Prüfen Sie Besitzer und Rechte (etcd, 0700) des Datenverzeichnisses, und ob seine Platte eingehängt ist.</translation>
    </message>
    <message>
        <source>port %1 is taken by another process</source>
        <translation>Port %1 ist von einem anderen Prozess belegt</translation>
    </message>
    <message>
        <source>Find it with ss -ltnp sport = :%1 and stop it, or choose another port.</source>
        <translation>Suchen Sie ihn mit ss -ltnp sport = :%1, und beenden Sie ihn, oder wählen Sie einen anderen Port.</translation>
    </message>
    <message>
        <source>etcd has no leader</source>
        <translation>etcd hat keinen Leader</translation>
    </message>
    <message>
        <source>More than half of the etcd members must run and reach each other on the peer port.</source>
        <translation>Mehr als die Hälfte der etcd-Mitglieder muss laufen und einander auf dem Peer-Port erreichen.</translation>
    </message>
    <message>
        <source>the host&apos;s clock differs too much from the object store&apos;s</source>
        <translation>die Uhr des Hosts weicht zu weit von der des Objektspeichers ab</translation>
    </message>
    <message>
        <source>Run a time service (chrony) on the host, then run again.</source>
        <translation>Betreiben Sie auf dem Host einen Zeitdienst (chrony), und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>the object store refuses the secret key</source>
        <translation>der Objektspeicher lehnt den Secret Key ab</translation>
    </message>
    <message>
        <source>Enter the secret key again; also check region and endpoint.</source>
        <translation>Geben Sie den Secret Key neu ein; prüfen Sie auch Region und Endpunkt.</translation>
    </message>
    <message>
        <source>the object store does not know the access key</source>
        <translation>der Objektspeicher kennt den Access Key nicht</translation>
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
        <source>Set backup.s3.region of the project to %1.</source>
        <translation>Setzen Sie backup.s3.region im Projekt auf %1.</translation>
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
        <source>the object store denies access</source>
        <translation>der Objektspeicher verweigert den Zugriff</translation>
    </message>
    <message>
        <source>The key needs list, read, write and delete on the bucket and prefix.</source>
        <translation>Der Schlüssel muss im Bucket und unter dem Präfix auflisten, lesen, schreiben und löschen dürfen.</translation>
    </message>
    <message>
        <source>the object store refuses the access key, its secret, or what the key may do</source>
        <translation>der Objektspeicher lehnt den Access Key, seinen Secret Key oder die Rechte des Schlüssels ab</translation>
    </message>
    <message>
        <source>howdahctl check tells which: the key, the secret, the host&apos;s clock or the bucket&apos;s policy.</source>
        <translation>howdahctl check sagt, woran es liegt: am Access Key, am Secret Key, an der Uhr des Hosts oder an der Richtlinie des Buckets.</translation>
    </message>
    <message>
        <source>the certificate of %1 has expired</source>
        <translation>das Zertifikat von %1 ist abgelaufen</translation>
    </message>
    <message>
        <source>Renew it; or is the host&apos;s clock wrong?</source>
        <translation>Erneuern Sie es; oder geht die Uhr des Hosts falsch?</translation>
    </message>
    <message>
        <source>the TLS certificate of the other side is not trusted</source>
        <translation>dem TLS-Zertifikat der Gegenseite wird nicht vertraut</translation>
    </message>
    <message>
        <source>Give the CA file of the object store in the project, or install it on the host.</source>
        <translation>Geben Sie die CA-Datei des Objektspeichers im Projekt an, oder installieren Sie sie auf dem Host.</translation>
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
        <source>the backups were encrypted with another passphrase, or not at all</source>
        <translation>die Backups wurden mit einer anderen Passphrase verschlüsselt oder gar nicht</translation>
    </message>
    <message>
        <source>Give the secret backup/cipher-pass that they were made with (--secrets, or the window&apos;s Secrets); or correct backup.encrypt.</source>
        <translation>Geben Sie das Geheimnis backup/cipher-pass an, mit dem sie erstellt wurden (--secrets, oder „Geheimnisse“ im Fenster); oder berichtigen Sie backup.encrypt.</translation>
    </message>
    <message>
        <source>the repository has no backup of this cluster</source>
        <translation>das Repository hat kein Backup dieses Clusters</translation>
    </message>
    <message>
        <source>Check the bucket and backup.path of the project. If there never was one, switch backup.start_from_backup off.</source>
        <translation>Prüfen Sie den Bucket und backup.path des Projekts. Gab es nie eines, schalten Sie backup.start_from_backup aus.</translation>
    </message>
    <message>
        <source>pgBackRest&apos;s settings are not accepted: %1%2</source>
        <translation>die Einstellungen von pgBackRest werden nicht angenommen: %1%2</translation>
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
        <source>Never delete it unseen: another cluster may need it. Use another stanza name or repository path, or run stanza-upgrade after a major upgrade.</source>
        <translation>Löschen Sie sie nie ungesehen: Vielleicht braucht sie ein anderer Cluster. Nehmen Sie einen anderen Stanza-Namen oder Repository-Pfad, oder führen Sie nach einem Major-Upgrade stanza-upgrade aus.</translation>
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
        <source>a WAL file is in the archive already, with other contents</source>
        <translation>eine WAL-Datei ist schon im Archiv, mit anderem Inhalt</translation>
    </message>
    <message>
        <source>Two clusters may archive into one stanza: check archive_command of both.</source>
        <translation>Vielleicht archivieren zwei Cluster in eine Stanza: Prüfen Sie archive_command bei beiden.</translation>
    </message>
    <message>
        <source>PostgreSQL runs where pgBackRest wants to restore</source>
        <translation>PostgreSQL läuft dort, wo pgBackRest wiederherstellen will</translation>
    </message>
    <message>
        <source>Stop it (through Patroni) and run again.</source>
        <translation>Halten Sie es an (über Patroni), und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>the directory is not empty: %1</source>
        <translation>das Verzeichnis ist nicht leer: %1</translation>
    </message>
    <message>
        <source>Move its contents away; Howdah deletes no data.</source>
        <translation>Verschieben Sie seinen Inhalt; Howdah löscht keine Daten.</translation>
    </message>
    <message>
        <source>pgBackRest could not read a file: %1%2</source>
        <translation>pgBackRest konnte eine Datei nicht lesen: %1%2</translation>
    </message>
    <message>
        <source>Was stanza-create run, and may postgres read the path?</source>
        <translation>Wurde stanza-create ausgeführt, und darf postgres den Pfad lesen?</translation>
    </message>
    <message>
        <source>the stanza in the repository has lost its %1</source>
        <translation>der Stanza im Repository fehlt ihre %1</translation>
    </message>
    <message>
        <source>Put that file back from a copy of the repository. Or name another backup.path and deploy again: backups begin anew, and the old ones stay.</source>
        <translation>Die Datei aus einer Kopie des Repositorys zurücklegen. Oder einen anderen backup.path nennen und erneut ausrollen: Die Backups beginnen neu, die alten bleiben.</translation>
    </message>
    <message>
        <source>the repository cannot be reached: %1</source>
        <translation>das Repository ist nicht erreichbar: %1</translation>
    </message>
    <message>
        <source>Check endpoint, port, firewall and proxy from this host.</source>
        <translation>Prüfen Sie Endpunkt, Port, Firewall und Proxy von diesem Host aus.</translation>
    </message>
    <message>
        <source>another pgBackRest command holds the lock</source>
        <translation>ein anderer pgBackRest-Befehl hält die Sperre</translation>
    </message>
    <message>
        <source>Wait for its end (pgbackrest info shows it), then run again.</source>
        <translation>Warten Sie, bis er endet (pgbackrest info zeigt ihn), und starten Sie den Vorgang dann erneut.</translation>
    </message>
    <message>
        <source>pgBackRest cannot connect to PostgreSQL: %1</source>
        <translation>pgBackRest kann sich nicht mit PostgreSQL verbinden: %1</translation>
    </message>
    <message>
        <source>Check that PostgreSQL runs and its socket path and port.</source>
        <translation>Prüfen Sie, ob PostgreSQL läuft und ob Socket-Pfad und Port stimmen.</translation>
    </message>
    <message>
        <source>PostgreSQL and the stanza do not belong together: %1</source>
        <translation>PostgreSQL und die Stanza gehören nicht zusammen: %1</translation>
    </message>
    <message>
        <source>Check the data directory in pgbackrest.conf.</source>
        <translation>Prüfen Sie das Datenverzeichnis in pgbackrest.conf.</translation>
    </message>
    <message>
        <source>a stop file forbids pgBackRest to run</source>
        <translation>eine Stop-Datei verbietet pgBackRest zu laufen</translation>
    </message>
    <message>
        <source>On the host, as postgres: pgbackrest start.</source>
        <translation>Auf dem Host, als postgres: pgbackrest start.</translation>
    </message>
    <message>
        <source>WAL archiving is not set up: %1%2</source>
        <translation>die WAL-Archivierung ist nicht eingerichtet: %1%2</translation>
    </message>
    <message>
        <source>archive_mode and archive_command must be in effect; archive_mode needs a restart.</source>
        <translation>archive_mode und archive_command müssen wirksam sein; archive_mode braucht einen Neustart.</translation>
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
        <source>Create it with the right owner, then run again.</source>
        <translation>Legen Sie ihn mit dem richtigen Besitzer an, und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>the backup that was asked for does not exist</source>
        <translation>das verlangte Backup gibt es nicht</translation>
    </message>
    <message>
        <source>See pgbackrest info for those that do.</source>
        <translation>Sehen Sie in pgbackrest info nach, welche es gibt.</translation>
    </message>
    <message>
        <source>WAL did not arrive in the archive in time</source>
        <translation>WAL kam nicht rechtzeitig im Archiv an</translation>
    </message>
    <message>
        <source>Look at PostgreSQL&apos;s log for archive_command&apos;s error, and at the network to the repository.</source>
        <translation>Suchen Sie im Log von PostgreSQL nach dem Fehler von archive_command, und prüfen Sie das Netz zum Repository.</translation>
    </message>
    <message>
        <source>the repository is not usable: %1</source>
        <translation>das Repository ist nicht benutzbar: %1</translation>
    </message>
    <message>
        <source>Check the repository&apos;s settings and reachability.</source>
        <translation>Prüfen Sie Einstellungen und Erreichbarkeit des Repositorys.</translation>
    </message>
    <message>
        <source>pgBackRest was denied: %1</source>
        <translation>pgBackRest wurde der Zugriff verweigert: %1</translation>
    </message>
    <message>
        <source>Check owner and mode of the paths, or the rights of the key.</source>
        <translation>Prüfen Sie Besitzer und Rechte der Pfade, oder was der Schlüssel darf.</translation>
    </message>
    <message>
        <source>pgBackRest found the clock wrong: %1</source>
        <translation>für pgBackRest geht die Uhr falsch: %1</translation>
    </message>
    <message>
        <source>Run a time service (chrony) on all hosts.</source>
        <translation>Betreiben Sie auf allen Hosts einen Zeitdienst (chrony).</translation>
    </message>
    <message>
        <source>a checksum is wrong: %1</source>
        <translation>eine Prüfsumme stimmt nicht: %1</translation>
    </message>
    <message>
        <source>Suspect the disk or the transfer; check other backups with pgbackrest verify.</source>
        <translation>Verdächtig sind Platte und Übertragung; prüfen Sie andere Backups mit pgbackrest verify.</translation>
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
        <source>Old data, or another cluster under the same name in etcd. Look at both before you move anything away.</source>
        <translation>Alte Daten, oder ein anderer Cluster mit demselben Namen in etcd. Sehen Sie sich beides an, bevor Sie etwas verschieben.</translation>
    </message>
    <message>
        <source>Patroni has no etcd settings, or lacks the Python module for them</source>
        <translation>Patroni hat keine etcd-Einstellungen, oder ihm fehlt das Python-Modul dafür</translation>
    </message>
    <message>
        <source>Install python3-etcd; then check the section etcd3 in Patroni&apos;s file.</source>
        <translation>Installieren Sie python3-etcd; prüfen Sie dann den Abschnitt etcd3 in der Datei von Patroni.</translation>
    </message>
    <message>
        <source>the password of %1 is not the one that the database has</source>
        <translation>das Passwort von %1 ist nicht das, das in der Datenbank steht</translation>
    </message>
    <message>
        <source>Howdah&apos;s stored password differs from the cluster&apos;s: change one of them, then run again.</source>
        <translation>Das in Howdah gespeicherte Passwort weicht von dem des Clusters ab: Ändern Sie eines von beiden, und starten Sie den Vorgang erneut.</translation>
    </message>
    <message>
        <source>pg_hba.conf has no line for %2 from %1</source>
        <translation>pg_hba.conf hat keine Zeile für %2 von %1</translation>
    </message>
    <message>
        <source>Of a client: add its network to postgres.client_networks in the project, or a line of its own to postgres.hba. Of a host of the cluster: give it the address from which it comes as cluster_address.</source>
        <translation>Bei einem Client: Tragen Sie sein Netz im Projekt in postgres.client_networks ein, oder eine eigene Zeile in postgres.hba. Bei einem Host des Clusters: Geben Sie ihm als cluster_address die Adresse, von der er kommt.</translation>
    </message>
    <message>
        <source>Patroni cannot reach etcd</source>
        <translation>Patroni erreicht etcd nicht</translation>
    </message>
    <message>
        <source>Check that etcd runs and that its client port is open from this host.</source>
        <translation>Prüfen Sie, ob etcd läuft und ob sein Client-Port von diesem Host aus offen ist.</translation>
    </message>
    <message>
        <source>another member leads the cluster by now</source>
        <translation>inzwischen ist ein anderes Mitglied Leader</translation>
    </message>
    <message>
        <source>Run again: what is left to do is planned for the member that leads.</source>
        <translation>Starten Sie den Vorgang erneut: Was noch zu tun ist, wird für das Mitglied geplant, das jetzt Leader ist.</translation>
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
        <source>another server has PostgreSQL&apos;s port (%1%2)</source>
        <translation>ein anderer Server belegt den Port von PostgreSQL (%1%2)</translation>
    </message>
    <message>
        <source>Deploy again: the plan names that server. One of Debian&apos;s own it stops and keeps from starting with the host; its data stay.</source>
        <translation>Rollen Sie erneut aus: Der Plan nennt diesen Server. Einen von Debian selbst hält er an und lässt ihn nicht mehr mit dem Host starten; die Daten bleiben.</translation>
    </message>
    <message>
        <source>the library %1 is not installed</source>
        <translation>die Bibliothek %1 ist nicht installiert</translation>
    </message>
    <message>
        <source>Install its package or take it from shared_preload_libraries.</source>
        <translation>Installieren Sie ihr Paket, oder nehmen Sie sie aus shared_preload_libraries.</translation>
    </message>
    <message>
        <source>PostgreSQL has yet to load the library of %1%2</source>
        <translation>PostgreSQL lädt erst mit einem Neustart die Bibliothek von %1%2</translation>
    </message>
    <message>
        <source>Restart the members, one after the other (howdahctl restart --role any PROJECT), then run again.</source>
        <translation>Starten Sie die Mitglieder nacheinander neu (howdahctl restart --role any PROJECT), und starten Sie dann den Lauf erneut.</translation>
    </message>
    <message>
        <source>PostgreSQL does not know the setting %1</source>
        <translation>PostgreSQL kennt die Einstellung %1 nicht</translation>
    </message>
    <message>
        <source>Correct it in the project; it may be of another version or of an extension that is not loaded.</source>
        <translation>Berichtigen Sie sie im Projekt; vielleicht gehört sie zu einer anderen Version oder zu einer Erweiterung, die nicht geladen ist.</translation>
    </message>
    <message>
        <source>the host does not have the locale %1</source>
        <translation>der Host hat die Locale %1 nicht</translation>
    </message>
    <message>
        <source>Deploy again: each host gets the project&apos;s locale. Another one that the data want: dpkg-reconfigure locales.</source>
        <translation>Rollen Sie erneut aus: Jeder Host bekommt die Locale des Projekts. Verlangen die Daten eine andere: dpkg-reconfigure locales.</translation>
    </message>
    <message>
        <source>%2 is no valid value for %1</source>
        <translation>%2 ist kein gültiger Wert für %1</translation>
    </message>
    <message>
        <source>Correct it in the project.</source>
        <translation>Berichtigen Sie das im Projekt.</translation>
    </message>
    <message>
        <source>owner or mode of %1 is wrong</source>
        <translation>Besitzer oder Rechte von %1 sind falsch</translation>
    </message>
    <message>
        <source>It must belong to postgres with mode 0700 or 0750.</source>
        <translation>Es muss postgres gehören und die Rechte 0700 oder 0750 haben.</translation>
    </message>
    <message>
        <source>the data directory is of another PostgreSQL version</source>
        <translation>das Datenverzeichnis gehört zu einer anderen PostgreSQL-Version</translation>
    </message>
    <message>
        <source>Check the version in the project; a major upgrade is a task of its own.</source>
        <translation>Prüfen Sie die Version im Projekt; ein Wechsel der Hauptversion ist eine Aufgabe für sich.</translation>
    </message>
    <message>
        <source>%1 is not empty</source>
        <translation>%1 ist nicht leer</translation>
    </message>
    <message>
        <source>It may hold data: look at it before you move it away.</source>
        <translation>Dort könnten Daten liegen: Sehen Sie nach, bevor Sie es wegräumen.</translation>
    </message>
    <message>
        <source>PostgreSQL: %1</source>
        <translation>PostgreSQL: %1</translation>
    </message>
    <message>
        <source>PostgreSQL was shut down meanwhile</source>
        <translation>PostgreSQL wurde inzwischen heruntergefahren</translation>
    </message>
    <message>
        <source>If the host is being rebooted, wait until it is up again. Then run again.</source>
        <translation>Startet der Host gerade neu, warten Sie, bis er wieder da ist. Starten Sie dann den Lauf erneut.</translation>
    </message>
    <message>
        <source>no leader has been made yet, so the replica waits</source>
        <translation>es gibt noch keinen Leader, darum wartet die Replika</translation>
    </message>
    <message>
        <source>Look at the first host&apos;s Patroni log: its bootstrap failed or still runs.</source>
        <translation>Sehen Sie in das Log von Patroni auf dem ersten Host: Sein Bootstrap ist gescheitert oder läuft noch.</translation>
    </message>
    <message>
        <source>HAProxy does not accept line %1: %2</source>
        <translation>HAProxy nimmt Zeile %1 nicht an: %2</translation>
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
        <source>Find who has the port with ss -ltnp; or net.ipv4.ip_nonlocal_bind is missing for a virtual address.</source>
        <translation>Wer den Port belegt, zeigt ss -ltnp; oder für eine virtuelle Adresse fehlt net.ipv4.ip_nonlocal_bind.</translation>
    </message>
    <message>
        <source>HAProxy cannot resolve %1</source>
        <translation>HAProxy kann %1 nicht auflösen</translation>
    </message>
    <message>
        <source>Use an address, or fix DNS on the host.</source>
        <translation>Nehmen Sie eine Adresse, oder bringen Sie DNS auf dem Host in Ordnung.</translation>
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
        <source>On the host: systemctl unmask %1. Somebody did that on purpose: ask first.</source>
        <translation>Auf dem Host: systemctl unmask %1. Das hat jemand mit Absicht getan: Fragen Sie vorher nach.</translation>
    </message>
    <message>
        <source>the service %1 is not installed</source>
        <translation>der Dienst %1 ist nicht installiert</translation>
    </message>
    <message>
        <source>Was its package installed on this host?</source>
        <translation>Wurde sein Paket auf diesem Host installiert?</translation>
    </message>
    <message>
        <source>%1 failed again and again and was given up</source>
        <translation>%1 ist immer wieder gescheitert und wurde aufgegeben</translation>
    </message>
    <message>
        <source>Its own log has the cause: journalctl -u %1.</source>
        <translation>Die Ursache steht im eigenen Log: journalctl -u %1.</translation>
    </message>
    <message>
        <source>an address or port is taken by another process</source>
        <translation>eine Adresse oder ein Port ist von einem anderen Prozess belegt</translation>
    </message>
    <message>
        <source>Find it with ss -ltnp.</source>
        <translation>Suchen Sie ihn mit ss -ltnp.</translation>
    </message>
    <message>
        <source>%1 did not start</source>
        <translation>%1 ist nicht gestartet</translation>
    </message>
    <message>
        <source>a service refuses connections</source>
        <translation>ein Dienst lehnt Verbindungen ab</translation>
    </message>
    <message>
        <source>It is not running, or listens on another address or port.</source>
        <translation>Er läuft nicht oder lauscht auf einer anderen Adresse oder einem anderen Port.</translation>
    </message>
    <message>
        <source>another host cannot be reached</source>
        <translation>ein anderer Host ist nicht erreichbar</translation>
    </message>
    <message>
        <source>Check addresses, routes and firewalls between the hosts.</source>
        <translation>Prüfen Sie Adressen, Routen und Firewalls zwischen den Hosts.</translation>
    </message>
    <message>
        <source>the program %1 is not on the host</source>
        <translation>das Programm %1 gibt es auf dem Host nicht</translation>
    </message>
    <message>
        <source>Was its package installed?</source>
        <translation>Wurde sein Paket installiert?</translation>
    </message>
    <message>
        <source>%1 may not be used</source>
        <translation>%1 darf nicht benutzt werden</translation>
    </message>
    <message>
        <source>Check owner and mode, and whether AppArmor or SELinux forbids it (dmesg).</source>
        <translation>Prüfen Sie Besitzer und Rechte, und ob AppArmor oder SELinux es verbietet (dmesg).</translation>
    </message>
    <message>
        <source>a module of the host hides %1</source>
        <translation>ein Modul des Hosts verbirgt %1</translation>
    </message>
    <message>
        <source>On the host: dnf module disable postgresql. Then run again.</source>
        <translation>Auf dem Host: dnf module disable postgresql. Dann noch einmal ausführen.</translation>
    </message>
    <message>
        <source>%2 needs %1, which no repository of the host has</source>
        <translation>%2 braucht %1, und keine Paketquelle des Hosts hat es</translation>
    </message>
    <message>
        <source>Often EPEL or CRB is missing (dnf repolist --all): switch it on, then run again.</source>
        <translation>Oft fehlt EPEL oder CRB (dnf repolist --all): einschalten, dann noch einmal ausführen.</translation>
    </message>
    <message>
        <source>what a repository offers is signed with another key than the host has</source>
        <translation>was eine Paketquelle anbietet, ist mit einem anderen Schlüssel signiert, als der Host hat</translation>
    </message>
    <message>
        <source>Fetch the repository&apos;s current key (gpgkey= in /etc/yum.repos.d). If it is the right one, the repository is broken: try again in an hour.</source>
        <translation>Den aktuellen Schlüssel der Paketquelle holen (gpgkey= in /etc/yum.repos.d). Ist es der richtige, dann ist die Paketquelle defekt: in einer Stunde noch einmal versuchen.</translation>
    </message>
    <message>
        <source>the host has no subscription, and so no packages</source>
        <translation>der Host hat keine Subskription und deshalb keine Pakete</translation>
    </message>
    <message>
        <source>On the host: subscription-manager register. Then run again.</source>
        <translation>Auf dem Host: subscription-manager register. Dann noch einmal ausführen.</translation>
    </message>
    <message>
        <source>a repository has nothing at %1</source>
        <translation>eine Paketquelle hat nichts unter %1</translation>
    </message>
    <message>
        <source>It has moved, or has no packages for this release: correct its address in /etc/yum.repos.d.</source>
        <translation>Sie ist umgezogen oder hat keine Pakete für dieses Release: ihre Adresse in /etc/yum.repos.d berichtigen.</translation>
    </message>
    <message>
        <source>the lists of the repository %1 cannot be fetched</source>
        <translation>die Listen der Paketquelle %1 lassen sich nicht holen</translation>
    </message>
    <message>
        <source>Check the host&apos;s route and its proxy (proxy= in /etc/dnf/dnf.conf), or switch that repository off.</source>
        <translation>Route und Proxy des Hosts prüfen (proxy= in /etc/dnf/dnf.conf), oder diese Paketquelle abschalten.</translation>
    </message>
    <message>
        <source>the host&apos;s HAProxy is older than 2.3, and does not know %1</source>
        <translation>HAProxy auf dem Host ist älter als 2.3 und kennt %1 nicht</translation>
    </message>
    <message>
        <source>Take a newer one: PGDG&apos;s extras have it for Enterprise Linux 8 (dnf upgrade haproxy).</source>
        <translation>Ein neueres nehmen: Die Extras von PGDG haben es für Enterprise Linux 8 (dnf upgrade haproxy).</translation>
    </message>
    <message>
        <source>HAProxy may not listen on %1</source>
        <translation>HAProxy darf auf %1 nicht lauschen</translation>
    </message>
    <message>
        <source>Where SELinux is on, deploy again: the plan lets HAProxy use its ports (haproxy_connect_any).</source>
        <translation>Ist SELinux eingeschaltet, noch einmal ausrollen: Der Plan lässt HAProxy seine Ports benutzen (haproxy_connect_any).</translation>
    </message>
    <message>
        <source>the PostgreSQL on the host is incomplete: %1 is missing</source>
        <translation>PostgreSQL ist auf dem Host unvollständig: %1 fehlt</translation>
    </message>
    <message>
        <source>Install its packages anew. A vendor&apos;s build may have been moved from where it was made for.</source>
        <translation>Seine Pakete neu installieren. Der Build eines Herstellers liegt vielleicht nicht da, wofür er gebaut ist.</translation>
    </message>
    <message>
        <source>Deploy again: each host gets the project&apos;s locale. Does the system know it? On Debian, /usr/share/i18n/SUPPORTED lists them.</source>
        <translation>Noch einmal ausrollen: Jeder Host bekommt die Locale des Projekts. Kennt das System sie? Auf Debian führt /usr/share/i18n/SUPPORTED sie auf.</translation>
    </message>
    <message>
        <source>etcd may not read %1</source>
        <translation>etcd darf %1 nicht lesen</translation>
    </message>
    <message>
        <source>The account etcd has to get through every directory above it: namei -l %1.</source>
        <translation>Das Konto etcd muss durch jedes Verzeichnis darüber kommen: namei -l %1.</translation>
    </message>
    <message>
        <source>the server cannot be taken over: %1</source>
        <translation>der Server lässt sich nicht übernehmen: %1</translation>
    </message>
    <message>
        <source>It runs as before. The way out: %2.</source>
        <translation>Er läuft wie zuvor. Der Ausweg: %2.</translation>
    </message>
    <message>
        <source>the update cannot go on: %1</source>
        <translation>das Update kommt nicht weiter: %1</translation>
    </message>
    <message>
        <source>No further host was touched. howdahctl status says more; when that is settled, update again.</source>
        <translation>Kein weiterer Host wurde berührt. howdahctl status sagt mehr; ist das behoben, aktualisieren Sie erneut.</translation>
    </message>
    <message>
        <source>what answers at %1 shows a certificate for other addresses</source>
        <translation>was unter %1 antwortet, zeigt ein Zertifikat für andere Adressen</translation>
    </message>
    <message>
        <source>A Patroni reads its certificate anew with systemctl reload of its unit on that host. Then run again.</source>
        <translation>Ein Patroni liest sein Zertifikat mit systemctl reload seiner Unit auf jenem Host neu. Starten Sie den Lauf dann erneut.</translation>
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
        <source>Nothing was written to the repository. Repair it and deploy again, or accept the loss: the next deploy shows it and requires the cluster name (--confirm).</source>
        <translation>In das Repository wurde nichts geschrieben. Reparieren Sie es und rollen Sie erneut aus, oder akzeptieren Sie den Verlust: Der nächste Rollout zeigt ihn und verlangt den Clusternamen (--confirm).</translation>
    </message>
    <message>
        <source>WAL file %1 could not be read from the repository</source>
        <translation>die WAL-Datei %1 konnte nicht aus dem Repository gelesen werden</translation>
    </message>
    <message>
        <source>Check access to the repository (howdahctl check) and try again. If the file is damaged, replace it, or move it out of the repository to restore up to it.</source>
        <translation>Prüfen Sie den Zugriff auf das Repository (howdahctl check) und versuchen Sie es erneut. Ist die Datei beschädigt, ersetzen Sie sie, oder entfernen Sie sie aus dem Repository, um bis zu ihr wiederherzustellen.</translation>
    </message>
    <message>
        <source>database %1 does not open in the restored data: %2</source>
        <translation>die Datenbank %1 lässt sich in den wiederhergestellten Daten nicht öffnen: %2</translation>
    </message>
    <message>
        <source>If it was being dropped at the recovery target, choose an earlier target. Otherwise install what it needs on this host.</source>
        <translation>Wurde sie zum Recovery-Ziel gerade gelöscht, wählen Sie ein früheres Ziel. Installieren Sie andernfalls auf diesem Host, was sie benötigt.</translation>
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
        <source>Do not move or remove it. Check its owner and permissions, and dmesg for disk errors. If SELinux denies the access, run: sudo chcon -R -t postgresql_db_t %1. Then deploy again.</source>
        <translation>Verschieben oder löschen Sie es nicht. Prüfen Sie Besitzer und Rechte sowie dmesg auf Plattenfehler. Wenn SELinux den Zugriff verweigert, führen Sie aus: sudo chcon -R -t postgresql_db_t %1. Rollen Sie dann erneut aus.</translation>
    </message>
    <message>
        <source>the host lacks what the leader uses: %1</source>
        <translation>dem Host fehlt, was der Leader verwendet: %1</translation>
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
        <source>From an open session or the host&apos;s console, install an openssh-server that matches the installed OpenSSL. Check it with sshd -t, then run again.</source>
        <translation>Installieren Sie aus einer offenen Sitzung oder über die Konsole des Hosts einen openssh-server, der zum installierten OpenSSL passt. Prüfen Sie ihn mit sshd -t, und starten Sie dann erneut.</translation>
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
        <source>the backup repository does not answer, so no backup was started</source>
        <translation>das Backup-Repository antwortet nicht, daher wurde kein Backup gestartet</translation>
    </message>
    <message>
        <source>Check the repository&apos;s server, and the network between it and the leader.</source>
        <translation>Prüfen Sie den Server des Repositorys und das Netzwerk zwischen ihm und dem Leader.</translation>
    </message>
    <message>
        <source>no backup was taken, because this member is no longer the leader</source>
        <translation>es wurde kein Backup erstellt, weil dieses Mitglied nicht mehr der Leader ist</translation>
    </message>
    <message>
        <source>Start the backup again.</source>
        <translation>Starten Sie das Backup erneut.</translation>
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
        <source>leads now</source>
        <translation>ist jetzt Leader</translation>
    </message>
    <message>
        <source>watched</source>
        <translation>beobachtet</translation>
    </message>
    <message>
        <source>%1; asked for by %2</source>
        <translation>%1; verlangt von %2</translation>
    </message>
</context>
<context>
    <name>howdah::Facts</name>
    <message>
        <source>Looking inside %1 ended early</source>
        <translation>Der Blick in %1 endete vorzeitig</translation>
    </message>
    <message>
        <source>Look again; the host may be busy.</source>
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
        <source>databases %1</source>
        <translation>Datenbanken: %1</translation>
    </message>
    <message>
        <source>its filesystem is empty</source>
        <translation>das Dateisystem ist leer</translation>
    </message>
    <message>
        <source>in it %1</source>
        <translation>darin: %1</translation>
    </message>
    <message>
        <source>%1 of %2 in use</source>
        <translation>%1 von %2 belegt</translation>
    </message>
    <message>
        <source>%1 on %2 could not be looked into</source>
        <translation>In %1 auf %2 ließ sich nicht hineinsehen</translation>
    </message>
    <message>
        <source>The filesystem may be damaged, or was not unmounted cleanly. Nothing was written.</source>
        <translation>Das Dateisystem ist vielleicht beschädigt oder wurde nicht sauber ausgehängt. Es wurde nichts geschrieben.</translation>
    </message>
    <message>
        <source>PostgreSQL %1 without any data of its own in %2</source>
        <translation>PostgreSQL %1 ohne eigene Daten in %2</translation>
    </message>
    <message>
        <source>PostgreSQL %1 with somebody&apos;s data in %2</source>
        <translation>PostgreSQL %1 mit fremden Daten in %2</translation>
    </message>
    <message>
        <source>PostgreSQL %1 with the databases %2 in %3</source>
        <translation>PostgreSQL %1 mit den Datenbanken %2 in %3</translation>
    </message>
    <message>
        <source>gather facts</source>
        <translation>Fakten sammeln</translation>
    </message>
    <message>
        <source>mount %1 read-only, look inside, unmount</source>
        <translation>%1 nur lesend einhängen, hineinsehen, aushängen</translation>
    </message>
    <message>
        <source>systemctl does not tell what services there are</source>
        <translation>systemctl sagt nicht, welche Dienste es gibt</translation>
    </message>
    <message>
        <source>Is the host overloaded, or does systemd hang there? Then run again.</source>
        <translation>Ist der Host überlastet, oder hängt dort systemd? Versuchen Sie es danach erneut.</translation>
    </message>
    <message>
        <source>the firewall does not tell its rules</source>
        <translation>die Firewall nennt ihre Regeln nicht</translation>
    </message>
    <message>
        <source>Is the host overloaded, or does its firewall hang? Then run again.</source>
        <translation>Ist der Host überlastet, oder hängt seine Firewall? Versuchen Sie es danach erneut.</translation>
    </message>
    <message>
        <source>its files could not be read: %1</source>
        <translation>seine Dateien ließen sich nicht lesen: %1</translation>
    </message>
    <message>
        <source>Is the host overloaded, or does a file system hang there? Then run again.</source>
        <translation>Ist der Host überlastet, oder hängt dort ein Dateisystem? Versuchen Sie es danach erneut.</translation>
    </message>
    <message>
        <source>%1: gathering facts ended with status %2</source>
        <translation>%1: das Sammeln der Fakten endete mit Status %2</translation>
    </message>
    <message>
        <source>the fact script did not start</source>
        <translation>das Faktenskript ist nicht gestartet</translation>
    </message>
    <message>
        <source>Log in by hand and run `sudo sh -s`: it should wait for input and print nothing.</source>
        <translation>Melden Sie sich von Hand an und führen Sie `sudo sh -s` aus: Es sollte auf Eingabe warten und nichts ausgeben.</translation>
    </message>
    <message>
        <source>the output of the fact script is cut off</source>
        <translation>die Ausgabe des Faktenskripts ist abgeschnitten</translation>
    </message>
    <message>
        <source>Try again; when it stays so, the host ended the script.</source>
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
        <source>%1 lacks a writable directory %2, which %3 uses.</source>
        <translation>Auf %1 fehlt ein beschreibbares Verzeichnis %2; verwendet von: %3.</translation>
    </message>
    <message>
        <source>Create the directory on %1, owned by postgres.</source>
        <translation>Legen Sie das Verzeichnis auf %1 mit dem Eigentümer postgres an.</translation>
    </message>
    <message>
        <source>%1 lacks the library %2, which %3 uses.</source>
        <translation>Auf %1 fehlt die Bibliothek %2; verwendet von: %3.</translation>
    </message>
    <message>
        <source>Install its package on %1, in the version that the database uses.</source>
        <translation>Installieren Sie ihr Paket auf %1 in der Version, die die Datenbank verwendet.</translation>
    </message>
    <message>
        <source>%1 lacks the locale %2, which %3 uses.</source>
        <translation>Auf %1 fehlt die Locale %2; verwendet von: %3.</translation>
    </message>
    <message>
        <source>Install or generate the locale on %1. If PostgreSQL is running there, restart it.</source>
        <translation>Installieren oder erzeugen Sie die Locale auf %1. Wenn PostgreSQL dort läuft, starten Sie es neu.</translation>
    </message>
    <message>
        <source>%1 lacks the text search file %2, which %3 uses.</source>
        <translation>Auf %1 fehlt die Textsuchedatei %2; verwendet von: %3.</translation>
    </message>
    <message>
        <source>Copy it from the leader to the tsearch_data directory of PostgreSQL on %1.</source>
        <translation>Kopieren Sie sie vom Leader in das Verzeichnis tsearch_data von PostgreSQL auf %1.</translation>
    </message>
    <message>
        <source>%1 lacks the file %2, which %3 uses.</source>
        <translation>Auf %1 fehlt die Datei %2; verwendet von: %3.</translation>
    </message>
    <message>
        <source>Copy it from the leader to %1, readable by postgres.</source>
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
        <source>%1 sorts text with %2 and the leader %3 with %4, so indexes in %5 may return wrong results.</source>
        <translation>%1 sortiert Text mit %2 und der Leader %3 mit %4; Indexe in %5 können daher falsche Ergebnisse liefern.</translation>
    </message>
    <message>
        <source>Use the same operating system release on all members, or run REINDEX after a promotion.</source>
        <translation>Verwenden Sie auf allen Mitgliedern dieselbe Betriebssystemversion, oder führen Sie nach einer Beförderung REINDEX aus.</translation>
    </message>
    <message>
        <source>Provide it on %1 as on %2.</source>
        <translation>Stellen Sie das auf %1 so bereit wie auf %2.</translation>
    </message>
    <message>
        <source>Install that version of its package on all members, or run ALTER EXTENSION … UPDATE in the database.</source>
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
        <source>As leader, %1 would discard WAL instead of archiving it as %2 does.</source>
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
        <source>Set them in postgres.parameters and deploy, or make postgresql.base.conf in the data directory the same on both members and reload them.</source>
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
        <source>%1 cannot read the backup repository, so as leader it could not archive WAL: %2</source>
        <translation>%1 kann das Backup-Repository nicht lesen und könnte als Leader kein WAL archivieren: %2</translation>
    </message>
    <message>
        <source>Check the network route and the credentials for the repository on %1.</source>
        <translation>Prüfen Sie auf %1 die Netzwerkroute und die Zugangsdaten für das Repository.</translation>
    </message>
    <message>
        <source>Not all databases on %1 could be read, so the comparison of the members is incomplete.</source>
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
        <source>look for the libraries, locales, dictionaries and paths that the leader uses</source>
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
        <source>not agreed to lose %1; nothing was changed</source>
        <translation>dem Verlust wurde nicht zugestimmt: %1; nichts wurde geändert</translation>
    </message>
    <message>
        <source>type %1 to agree</source>
        <translation>tippen Sie %1, um zuzustimmen</translation>
    </message>
    <message>
        <source>nobody agreed to lose %1; nothing was changed</source>
        <translation>niemand hat diesem Verlust zugestimmt: %1; nichts wurde geändert</translation>
    </message>
    <message>
        <source>look again at what would be lost, and agree to it</source>
        <translation>sehen Sie sich noch einmal an, was verloren ginge, und stimmen Sie zu</translation>
    </message>
</context>
<context>
    <name>howdah::History</name>
    <message>
        <source>The history %1 could not be written: %2</source>
        <translation>Der Verlauf %1 ließ sich nicht schreiben: %2</translation>
    </message>
    <message>
        <source>see to the room and the rights in its folder</source>
        <translation>prüfen Sie Platz und Rechte in seinem Ordner</translation>
    </message>
    <message>
        <source>The history %1 could not be read: %2</source>
        <translation>Der Verlauf %1 ließ sich nicht lesen: %2</translation>
    </message>
    <message>
        <source>see to its rights, or remove it: it is begun anew</source>
        <translation>prüfen Sie seine Rechte oder entfernen Sie ihn: Er wird neu begonnen</translation>
    </message>
    <message>
        <source>The journal of %1 could not be read</source>
        <translation>Das Journal von %1 ließ sich nicht lesen</translation>
    </message>
    <message>
        <source>try journalctl on that host</source>
        <translation>versuchen Sie journalctl auf diesem Host</translation>
    </message>
    <message>
        <source>its end is not in the journal</source>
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
        <source>The journal %1 tells of no run</source>
        <translation>Das Journal %1 berichtet von keinem Lauf</translation>
    </message>
    <message>
        <source>When</source>
        <translation>Wann</translation>
    </message>
    <message>
        <source>Who</source>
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
        <source>This computer’s journal has none in this period.</source>
        <translation>Das Journal dieses Rechners hat dazu in diesem Zeitraum keinen Eintrag.</translation>
    </message>
    <message>
        <source>Entries of an earlier Howdah do not say whether they were restores: see who did what.</source>
        <translation>Einträge eines früheren Howdah sagen nicht, ob sie Wiederherstellungen waren: siehe „Wer was getan hat“.</translation>
    </message>
    <message>
        <source>Backups</source>
        <translation>Backups</translation>
    </message>
    <message>
        <source>Ended</source>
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
        <source>Damaged pages</source>
        <translation>Defekte Seiten</translation>
    </message>
    <message>
        <source>The repository has none.</source>
        <translation>Das Repository hat keine.</translation>
    </message>
    <message>
        <source>The project has no backups.</source>
        <translation>Das Projekt sieht keine Backups vor.</translation>
    </message>
    <message>
        <source>By the project: in %1, encrypted; days kept: %2.</source>
        <translation>Laut Projekt: in %1, verschlüsselt; Aufbewahrung in Tagen: %2.</translation>
    </message>
    <message>
        <source>By the project: in %1, not encrypted by pgBackRest; days kept: %2.</source>
        <translation>Laut Projekt: in %1, nicht von pgBackRest verschlüsselt; Aufbewahrung in Tagen: %2.</translation>
    </message>
    <message>
        <source>The repository could not be read. %1</source>
        <translation>Das Repository ließ sich nicht lesen. %1</translation>
    </message>
    <message>
        <source>By the repository’s list a restore reaches from %1 to %2.</source>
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
        <source>Restores tried</source>
        <translation>Versuchte Wiederherstellungen</translation>
    </message>
    <message>
        <source>Changes of leader</source>
        <translation>Wechsel des Leaders</translation>
    </message>
    <message>
        <source>New leader</source>
        <translation>Neuer Leader</translation>
    </message>
    <message>
        <source>Timeline that ended</source>
        <translation>Beendete Timeline</translation>
    </message>
    <message>
        <source>Patroni’s history has none in this period.</source>
        <translation>Patronis History hat in diesem Zeitraum keinen.</translation>
    </message>
    <message>
        <source>No member told Patroni’s history.</source>
        <translation>Kein Mitglied hat Patronis History genannt.</translation>
    </message>
    <message>
        <source>Problems seen</source>
        <translation>Gesehene Probleme</translation>
    </message>
    <message>
        <source>Only while Monitor was open on this computer: of other times this says nothing.</source>
        <translation>Nur solange der Monitor auf diesem Rechner offen war: Über andere Zeiten sagt dies nichts.</translation>
    </message>
    <message>
        <source>These are the last %1 of %2.</source>
        <translation>Dies sind die letzten %1 von %2.</translation>
    </message>
    <message>
        <source>Who did what</source>
        <translation>Wer was getan hat</translation>
    </message>
    <message>
        <source>From the journals of this account on this computer, which it can change. What was done from elsewhere, or on the hosts by hand, is not in them.</source>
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
        <source>Behind</source>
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
        <source>Of</source>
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
        <source>PostgreSQL, Patroni and etcd as they run; the others as they are installed.</source>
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
        <source>Howdah has laid down none.</source>
        <translation>Howdah hat keine abgelegt.</translation>
    </message>
    <message>
        <source>missing, or not readable</source>
        <translation>fehlt oder ist nicht lesbar</translation>
    </message>
    <message>
        <source>Not read on %1.</source>
        <translation>Auf %1 nicht gelesen.</translation>
    </message>
    <message>
        <source>Settings of PostgreSQL</source>
        <translation>Einstellungen von PostgreSQL</translation>
    </message>
    <message>
        <source>Parameter</source>
        <translation>Parameter</translation>
    </message>
    <message>
        <source>In force</source>
        <translation>In Kraft</translation>
    </message>
    <message>
        <source>Those that a file or Patroni sets, and those of safety and logging. Texts that may hold a secret are not shown.</source>
        <translation>Was eine Datei oder Patroni setzt, dazu Sicherheit und Protokollierung. Texte, die ein Geheimnis enthalten können, werden nicht gezeigt.</translation>
    </message>
    <message>
        <source>unknown</source>
        <translation>unbekannt</translation>
    </message>
    <message>
        <source>synchronous, while there is a replica</source>
        <translation>synchron, solange es eine Replika gibt</translation>
    </message>
    <message>
        <source>strictly synchronous</source>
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
        <source>not healthy</source>
        <translation>nicht gesund</translation>
    </message>
    <message>
        <source>Leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>nobody</source>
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
        <source>%1 of %2 voters seen healthy</source>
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
        <source>%1 did not answer: %2</source>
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
        <source>Alerts now</source>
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
        <source>There are none.</source>
        <translation>Es gibt keine.</translation>
    </message>
    <message>
        <source>Report on the cluster %1</source>
        <translation>Bericht über den Cluster %1</translation>
    </message>
    <message>
        <source>Made with Howdah at %1 by %2. All times are UTC.</source>
        <translation>Erstellt mit Howdah am %1 von %2. Alle Zeiten sind UTC.</translation>
    </message>
    <message>
        <source>On %1 settings are not in force as the cluster has them.</source>
        <translation>Auf %1 gelten Einstellungen nicht so, wie der Cluster sie hat.</translation>
    </message>
    <message>
        <source>Update</source>
        <translation>Update</translation>
    </message>
    <message>
        <source>Take-over</source>
        <translation>Übernahme</translation>
    </message>
    <message>
        <source>Undoing the take-over</source>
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
        <source>%1:%2: %3 was not carried over: put such options into ~/.ssh/config, a jump host into ssh.jump_host.</source>
        <translation>%1:%2: %3 wurde nicht übernommen: Solche Optionen gehören in ~/.ssh/config, ein Jump-Host in ssh.jump_host.</translation>
    </message>
    <message>
        <source>etcd runs where the inventory&apos;s own group says; use_external_dcs was not needed.</source>
        <translation>etcd läuft dort, wo die eigene Gruppe des Inventorys es vorsieht; use_external_dcs war dafür nicht nötig.</translation>
    </message>
    <message>
        <source>use_external_dcs is on and there is no HAProxy host: etcd was placed on the PostgreSQL hosts.</source>
        <translation>use_external_dcs ist an, und es gibt keinen HAProxy-Host: etcd kam auf die PostgreSQL-Hosts.</translation>
    </message>
    <message>
        <source>with_haproxy_load_balancing is off: the group balancers was left out.</source>
        <translation>with_haproxy_load_balancing ist aus: Die Gruppe balancers wurde weggelassen.</translation>
    </message>
    <message>
        <source>Several hosts are called master (%1): the cluster begins with %2.</source>
        <translation>Mehrere Hosts heißen master (%1): Der Cluster beginnt mit %2.</translation>
    </message>
    <message>
        <source>The hosts reach each other by the addresses that SSH uses; on EC2 set cluster_address to the private ones.</source>
        <translation>Die Hosts erreichen einander unter den Adressen, die SSH benutzt; auf EC2 setzen Sie cluster_address auf die privaten.</translation>
    </message>
    <message>
        <source>Device names such as /dev/xvdb can change with a reboot: better name the disks by /dev/disk/by-id in hosts[].devices.</source>
        <translation>Gerätenamen wie /dev/xvdb können sich mit einem Neustart ändern: Nennen Sie die Platten in hosts[].devices besser nach /dev/disk/by-id.</translation>
    </message>
    <message>
        <source>HAProxy&apos;s statistics page listens on 127.0.0.1; for another address set haproxy.stats_bind and haproxy.stats_user.</source>
        <translation>Die Statistikseite von HAProxy lauscht auf 127.0.0.1; für eine andere Adresse setzen Sie haproxy.stats_bind und haproxy.stats_user.</translation>
    </message>
    <message>
        <source>the variable postgresql_cluster is missing</source>
        <translation>die Variable postgresql_cluster fehlt</translation>
    </message>
    <message>
        <source>It holds name, primary_port, replica_port, patroni_port and datadir_parent. Or name the cluster: --cluster NAME.</source>
        <translation>Sie enthält name, primary_port, replica_port, patroni_port und datadir_parent. Oder nennen Sie den Cluster: --cluster NAME.</translation>
    </message>
    <message>
        <source>nothing names the cluster</source>
        <translation>der Name des Clusters steht nirgends</translation>
    </message>
    <message>
        <source>Give its variables as a second file, or name it: --cluster NAME.</source>
        <translation>Geben Sie seine Variablen als zweite Datei an, oder nennen Sie ihn: --cluster NAME.</translation>
    </message>
    <message>
        <source>the files describe the cluster %1, and not %2</source>
        <translation>die Dateien beschreiben den Cluster %1, nicht %2</translation>
    </message>
    <message>
        <source>The hosts are those of the groups of &quot;%1&quot;.</source>
        <translation>Die Hosts sind die der Gruppen von „%1“.</translation>
    </message>
    <message>
        <source>an inventory of autobase</source>
        <translation>Inventory von autobase</translation>
    </message>
    <message>
        <source>an inventory of the pg-patroni-backrest playbook</source>
        <translation>Inventory des Playbooks pg-patroni-backrest</translation>
    </message>
    <message>
        <source>an inventory of Ansible</source>
        <translation>Inventory von Ansible</translation>
    </message>
    <message>
        <source>backups by WAL-G</source>
        <translation>Backups mit WAL-G</translation>
    </message>
    <message>
        <source>backups by pg_probackup</source>
        <translation>Backups mit pg_probackup</translation>
    </message>
    <message>
        <source>the virtual address %1 (with one of your own, set postgres.listen to all)</source>
        <translation>die virtuelle Adresse %1 (haben Sie eine eigene, setzen Sie postgres.listen auf all)</translation>
    </message>
    <message>
        <source>Consul, in whose place is etcd</source>
        <translation>Consul, an dessen Stelle etcd steht</translation>
    </message>
    <message>
        <source>an etcd that is there already</source>
        <translation>ein etcd, das es schon gibt</translation>
    </message>
    <message>
        <source>schemas and privileges</source>
        <translation>Schemas und Privilegien</translation>
    </message>
    <message>
        <source>Howdah does not have: %1.</source>
        <translation>In Howdah gibt es nicht: %1.</translation>
    </message>
    <message>
        <source>Nothing names the cluster (patroni_cluster_name): it got autobase&apos;s own name.</source>
        <translation>Der Name des Clusters steht nirgends (patroni_cluster_name): Er bekam den, den autobase vorgibt.</translation>
    </message>
    <message>
        <source>The cluster had no TLS: the new one has, and takes clients without it, too (security.plain_clients).</source>
        <translation>Der Cluster hatte kein TLS: Der neue hat es und nimmt Clients auch ohne an (security.plain_clients).</translation>
    </message>
    <message>
        <source>the inventory holds several clusters: %1</source>
        <translation>das Inventory enthält mehrere Cluster: %1</translation>
    </message>
    <message>
        <source>Choose one: --cluster %1.</source>
        <translation>Wählen Sie einen: --cluster %1.</translation>
    </message>
    <message>
        <source>the groups of PostgreSQL hosts are empty: %1</source>
        <translation>die Gruppen der PostgreSQL-Hosts sind leer: %1</translation>
    </message>
    <message>
        <source>Write your hosts into them; a # before a line makes it a comment.</source>
        <translation>Tragen Sie dort Ihre Hosts ein; ein # am Anfang macht eine Zeile zum Kommentar.</translation>
    </message>
    <message>
        <source>no group of PostgreSQL hosts was found</source>
        <translation>keine Gruppe von PostgreSQL-Hosts gefunden</translation>
    </message>
    <message>
        <source>Name the groups [master], [replica] and [haproxy], as the playbook does.</source>
        <translation>Nennen Sie die Gruppen [master], [replica] und [haproxy], wie das Playbook es tut.</translation>
    </message>
    <message>
        <source>Hosts without a group were left out: %1.</source>
        <translation>Hosts ohne Gruppe wurden weggelassen: %1.</translation>
    </message>
    <message>
        <source>this is a project file of Howdah already</source>
        <translation>das ist schon eine Projektdatei von Howdah</translation>
    </message>
    <message>
        <source>There is nothing to import: howdahctl check %1.</source>
        <translation>Es gibt nichts zu importieren: howdahctl check %1.</translation>
    </message>
    <message>
        <source>this is a manifest of Kubernetes</source>
        <translation>das ist ein Manifest von Kubernetes</translation>
    </message>
    <message>
        <source>A patroni.yml can be read: `patronictl show-config` and `patronictl list` of a running cluster say the same.</source>
        <translation>Howdah liest eine patroni.yml: `patronictl show-config` und `patronictl list` eines laufenden Clusters sagen dasselbe.</translation>
    </message>
    <message>
        <source>this configures a plugin that asks for the hosts</source>
        <translation>das konfiguriert ein Plugin, das die Hosts erst abfragt</translation>
    </message>
    <message>
        <source>Write them down first: ansible-inventory -i %1 --list --yaml &gt; inventory.yml.</source>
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
        <source>An expression of Jinja needs quotes: &quot;{{ … }}&quot;.</source>
        <translation>Ein Jinja-Ausdruck braucht Anführungszeichen: &quot;{{ … }}&quot;.</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
        <translation>%1 ist nicht lesbar: %2</translation>
    </message>
    <message>
        <source>%1 cannot be read: it is a folder</source>
        <translation>%1 ist nicht lesbar: Es ist ein Ordner</translation>
    </message>
    <message>
        <source>Name the inventory in it. Its group_vars and host_vars are found.</source>
        <translation>Nennen Sie das Inventory darin. Seine group_vars und host_vars werden gefunden.</translation>
    </message>
    <message>
        <source>the file is larger than the limit of %1 bytes</source>
        <translation>die Datei ist größer als die erlaubten %1 Bytes</translation>
    </message>
    <message>
        <source>Is this the right file? Of a large inventory, the groups of the cluster and their variables are enough.</source>
        <translation>Ist das die richtige Datei? Von einem großen Inventory genügen die Gruppen des Clusters und ihre Variablen.</translation>
    </message>
    <message>
        <source>Passwords for SSH and sudo were left out: howdahctl asks for them when it connects.</source>
        <translation>Passwörter für SSH und sudo wurden weggelassen: howdahctl fragt beim Verbinden danach.</translation>
    </message>
    <message>
        <source>Encrypted with ansible-vault, and left out: %1.</source>
        <translation>Mit ansible-vault verschlüsselt und weggelassen: %1.</translation>
    </message>
    <message>
        <source>the file is not a map of variables</source>
        <translation>die Datei besteht nicht aus Variablen mit ihren Werten</translation>
    </message>
    <message>
        <source>Import group_vars/all/vars.yml of the playbook.</source>
        <translation>Importieren Sie group_vars/all/vars.yml des Playbooks.</translation>
    </message>
    <message>
        <source>this is a second inventory, besides %1</source>
        <translation>das ist ein zweites Inventory neben %1</translation>
    </message>
    <message>
        <source>Import each by itself.</source>
        <translation>Importieren Sie jedes für sich.</translation>
    </message>
    <message>
        <source>%1: this names no hosts</source>
        <translation>%1: Hier stehen keine Hosts</translation>
    </message>
    <message>
        <source>Give the inventory, too: hosts.cfg, pigsty.yml, or a patroni.yml.</source>
        <translation>Geben Sie auch das Inventory an: hosts.cfg, pigsty.yml oder eine patroni.yml.</translation>
    </message>
    <message>
        <source>Full backups were kept by their number (%1); backup.retain_days %2 keeps as many.</source>
        <translation>Volle Backups wurden nach Anzahl aufbewahrt (%1); backup.retain_days %2 bewahrt ebenso viele auf.</translation>
    </message>
    <message>
        <source>Passwords and keys are never in a project, and these were left out: %1. `howdahctl import … --secrets FILE` keeps them; without it Howdah makes new ones, and asks for the keys of the bucket.</source>
        <translation>Passwörter und Schlüssel stehen nie in einem Projekt; diese wurden weggelassen: %1. `howdahctl import … --secrets FILE` bewahrt sie auf; ohne das erzeugt Howdah neue und fragt nach den Schlüsseln des Buckets.</translation>
    </message>
    <message>
        <source>%1:%2: %3; it was left out.</source>
        <translation>%1:%2: %3; das wurde weggelassen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is a Jinja expression</source>
        <translation>„%1“ ist ein Jinja-Ausdruck</translation>
    </message>
    <message>
        <source>Howdah puts in plain variables alone; write the value itself.</source>
        <translation>Howdah setzt nur einfache Variablen ein; schreiben Sie den Wert selbst hin.</translation>
    </message>
    <message>
        <source>Left out, as only Ansible can work them out (Jinja): %1.</source>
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
        <source>the line holds a code point that is no character</source>
        <translation>die Zeile enthält einen Codepunkt, der kein Zeichen ist</translation>
    </message>
    <message>
        <source>Is this a text file? Write the line anew.</source>
        <translation>Ist das eine Textdatei? Schreiben Sie die Zeile neu.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a section</source>
        <translation>„%1“ ist kein Abschnitt</translation>
    </message>
    <message>
        <source>Ansible knows [group], [group:children] and [group:vars].</source>
        <translation>Ansible kennt [group], [group:children] und [group:vars].</translation>
    </message>
    <message>
        <source>unknown kind of section &quot;:%1&quot;</source>
        <translation>unbekannte Art von Abschnitt „:%1“</translation>
    </message>
    <message>
        <source>&quot;%1&quot; stands where a host name belongs</source>
        <translation>„%1“ steht dort, wo ein Hostname hingehört</translation>
    </message>
    <message>
        <source>A line begins with the host; variables of a group belong in [%1:vars].</source>
        <translation>Eine Zeile beginnt mit dem Host; Variablen einer Gruppe gehören in [%1:vars].</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not of the form variable=value</source>
        <translation>„%1“ hat nicht die Form variable=value</translation>
    </message>
    <message>
        <source>Put a value with blanks in quotes.</source>
        <translation>Setzen Sie einen Wert mit Leerzeichen in Anführungszeichen.</translation>
    </message>
    <message>
        <source>more than %1 hosts</source>
        <translation>mehr als %1 Hosts</translation>
    </message>
    <message>
        <source>Import a copy with the cluster&apos;s own groups.</source>
        <translation>Importieren Sie eine Kopie, die nur die Gruppen des Clusters enthält.</translation>
    </message>
    <message>
        <source>[%1:children] takes one group a line</source>
        <translation>[%1:children] nimmt eine Gruppe je Zeile</translation>
    </message>
    <message>
        <source>[%1:children] names the group &quot;%2&quot;, which does not exist</source>
        <translation>[%1:children] nennt die Gruppe „%2“, die es nicht gibt</translation>
    </message>
    <message>
        <source>the group &quot;%1&quot; contains itself</source>
        <translation>die Gruppe „%1“ enthält sich selbst</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a range</source>
        <translation>„%1“ ist kein Bereich</translation>
    </message>
    <message>
        <source>Ranges are written [1:3], [01:10] or [a:c].</source>
        <translation>Bereiche schreibt man [1:3], [01:10] oder [a:c].</translation>
    </message>
    <message>
        <source>the range &quot;%1&quot; is empty</source>
        <translation>der Bereich „%1“ ist leer</translation>
    </message>
    <message>
        <source>the range &quot;%1&quot; stands for more than %2 hosts</source>
        <translation>der Bereich „%1“ steht für mehr als %2 Hosts</translation>
    </message>
    <message>
        <source>a quote (%1) is not closed</source>
        <translation>ein Anführungszeichen (%1) wird nicht geschlossen</translation>
    </message>
    <message>
        <source>&quot;%1&quot; stands for more than %2 hosts</source>
        <translation>„%1“ steht für mehr als %2 Hosts</translation>
    </message>
    <message>
        <source>the cluster would have %1 hosts</source>
        <translation>der Cluster hätte %1 Hosts</translation>
    </message>
    <message>
        <source>Put its own hosts into the groups [master], [replica] and [haproxy].</source>
        <translation>Setzen Sie seine eigenen Hosts in die Gruppen [master], [replica] und [haproxy].</translation>
    </message>
    <message>
        <source>Hosts got names here: %1.</source>
        <translation>Hosts haben hier Namen bekommen: %1.</translation>
    </message>
    <message>
        <source>Encrypted with ansible-vault, and not read: %1. Import a copy from `ansible-vault view`, where it says more than passwords.</source>
        <translation>Mit ansible-vault verschlüsselt und nicht gelesen: %1. Steht dort mehr als Passwörter, importieren Sie eine Kopie aus `ansible-vault view`.</translation>
    </message>
    <message>
        <source>the files do not speak of the cluster %1</source>
        <translation>in den Dateien kommt der Cluster %1 nicht vor</translation>
    </message>
    <message>
        <source>They have: %1.</source>
        <translation>Vorhanden: %1.</translation>
    </message>
    <message>
        <source>nothing names the cluster (scope)</source>
        <translation>der Name des Clusters steht nirgends (scope)</translation>
    </message>
    <message>
        <source>the files are of several clusters: %1</source>
        <translation>die Dateien gehören zu mehreren Clustern: %1</translation>
    </message>
    <message>
        <source>Name the one to take: --cluster %1.</source>
        <translation>Nennen Sie den gewünschten: --cluster %1.</translation>
    </message>
    <message>
        <source>These hosts have etcd alone: %1. If other clusters use it, remove them, and give the members the role etcd.</source>
        <translation>Diese Hosts haben nur etcd: %1. Benutzen es auch andere Cluster, entfernen Sie die Hosts, und geben Sie den Mitgliedern die Rolle etcd.</translation>
    </message>
    <message>
        <source>etcd takes the place of %1.</source>
        <translation>etcd tritt an die Stelle von %1.</translation>
    </message>
    <message>
        <source>the list has more than %1 members</source>
        <translation>die Liste hat mehr als %1 Mitglieder</translation>
    </message>
    <message>
        <source>Give what `patronictl list` prints for this one cluster.</source>
        <translation>Geben Sie die Ausgabe von `patronictl list` für diesen einen Cluster an.</translation>
    </message>
    <message>
        <source>the files name no member of the cluster %1</source>
        <translation>die Dateien nennen kein Mitglied des Clusters %1</translation>
    </message>
    <message>
        <source>Save what `patronictl list` prints, and give it as a second file.</source>
        <translation>Speichern Sie die Ausgabe von `patronictl list`, und geben Sie sie als zweite Datei an.</translation>
    </message>
    <message>
        <source>A patroni.yml knows one member: for the others give what `patronictl list` prints as a second file, or the patroni.yml of each.</source>
        <translation>Eine patroni.yml kennt nur ein Mitglied: Geben Sie für die anderen die Ausgabe von `patronictl list` als zweite Datei an, oder die patroni.yml eines jeden.</translation>
    </message>
    <message>
        <source>SSH uses the addresses of the members; set the user and, where it is another one, each address.</source>
        <translation>SSH benutzt die Adressen der Mitglieder; setzen Sie den Benutzer und, wo sie abweicht, die jeweilige Adresse.</translation>
    </message>
    <message>
        <source>Patroni does not know databases and load balancers: fill in postgres.databases, and give a host the role haproxy.</source>
        <translation>Patroni kennt weder Datenbanken noch Load-Balancer: Füllen Sie postgres.databases aus, und geben Sie einem Host die Rolle haproxy.</translation>
    </message>
    <message>
        <source>a configuration of Patroni</source>
        <translation>Konfiguration von Patroni</translation>
    </message>
    <message>
        <source>PostgreSQL %1 was found in the paths. Where the hosts&apos; Debian has another version, set packages.source to pgdg.</source>
        <translation>PostgreSQL %1 ergab sich aus den Pfaden. Hat das Debian der Hosts eine andere Version, setzen Sie packages.source auf pgdg.</translation>
    </message>
    <message>
        <source>PostgreSQL had no TLS: the new cluster has, and takes clients without it, too (security.plain_clients).</source>
        <translation>PostgreSQL hatte kein TLS: Der neue Cluster hat es und nimmt Clients auch ohne an (security.plain_clients).</translation>
    </message>
    <message>
        <source>no group with hosts has a pg_cluster</source>
        <translation>keine Gruppe mit Hosts hat ein pg_cluster</translation>
    </message>
    <message>
        <source>the inventory has no cluster &quot;%1&quot;</source>
        <translation>das Inventory hat keinen Cluster „%1“</translation>
    </message>
    <message>
        <source>It has: %1.</source>
        <translation>Vorhanden: %1.</translation>
    </message>
    <message>
        <source>The hosts of etcd serve other clusters, too: the members of this one get an etcd of their own.</source>
        <translation>Die Hosts von etcd bedienen auch andere Cluster: Die Mitglieder dieses Clusters bekommen ein eigenes etcd.</translation>
    </message>
    <message>
        <source>an inventory of pigsty</source>
        <translation>Inventory von pigsty</translation>
    </message>
    <message>
        <source>Collections of extensions have no counterpart: name those that you use in postgres.extensions (%1).</source>
        <translation>Für Sammlungen von Erweiterungen gibt es keine Entsprechung: Nennen Sie die, die Sie benutzen, in postgres.extensions (%1).</translation>
    </message>
    <message>
        <source>PgBouncer, which its ports 5433 and 5434 lead to: applications come to PostgreSQL itself</source>
        <translation>PgBouncer, zu dem dort die Ports 5433 und 5434 führen: Anwendungen kommen direkt zu PostgreSQL</translation>
    </message>
    <message>
        <source>It holds name, primary_port, replica_port, patroni_port and datadir_parent.</source>
        <translation>Sie enthält name, primary_port, replica_port, patroni_port und datadir_parent.</translation>
    </message>
    <message>
        <source>postgresql_cluster must hold maps</source>
        <translation>postgresql_cluster muss Gruppen von Schlüsseln enthalten</translation>
    </message>
    <message>
        <source>postgresql_cluster describes a second cluster</source>
        <translation>postgresql_cluster beschreibt einen zweiten Cluster</translation>
    </message>
    <message>
        <source>A project is one cluster: import each from a file of its own.</source>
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
        <source>Give it one, such as prod.</source>
        <translation>Geben Sie ihm einen, etwa prod.</translation>
    </message>
    <message>
        <source>a disk has no mount_point</source>
        <translation>eine Platte hat keinen mount_point</translation>
    </message>
    <message>
        <source>Each has mount_point, device_raw and device_formatted.</source>
        <translation>Jede hat mount_point, device_raw und device_formatted.</translation>
    </message>
    <message>
        <source>add_disk is on and disk_list is empty: no disks were carried over.</source>
        <translation>add_disk ist an, und disk_list ist leer: Es wurden keine Platten übernommen.</translation>
    </message>
    <message>
        <source>PostGIS is installed as the playbook did; for TimescaleDB add &quot;timescaledb&quot; to postgres.extensions.</source>
        <translation>PostGIS wird installiert, wie es das Playbook tat; für TimescaleDB tragen Sie „timescaledb“ in postgres.extensions ein.</translation>
    </message>
    <message>
        <source>Clients other than the project&apos;s hosts are let in by postgres.client_networks only.</source>
        <translation>Andere Clients als die Hosts des Projekts lässt nur postgres.client_networks herein.</translation>
    </message>
    <message>
        <source>The playbook updated the operating system and rebooted; switch on os.upgrade and os.allow_reboot for the same.</source>
        <translation>Das Playbook hat das Betriebssystem aktualisiert und die Hosts neu gestartet; wollen Sie das auch, schalten Sie os.upgrade und os.allow_reboot ein.</translation>
    </message>
    <message>
        <source>Give the cluster &quot;%1&quot; a name of small letters, digits, _ and -.</source>
        <translation>Geben Sie dem Cluster „%1“ einen Namen aus Kleinbuchstaben, Ziffern, _ und -.</translation>
    </message>
    <message>
        <source>The cluster &quot;%1&quot; is named &quot;%2&quot; here: lower case, digits, _ and - only.</source>
        <translation>Der Cluster „%1“ heißt hier „%2“: nur Kleinbuchstaben, Ziffern, _ und -.</translation>
    </message>
    <message>
        <source>Left out of %1: %2. %3</source>
        <translation>Weggelassen aus %1: %2. %3</translation>
    </message>
    <message>
        <source>Parameters that Howdah decides itself were left out: %1.</source>
        <translation>Parameter, die Howdah selbst bestimmt, wurden weggelassen: %1.</translation>
    </message>
    <message>
        <source>backup.s3.ca_file must be a file on this computer: copy %1 from a host, and name the copy.</source>
        <translation>backup.s3.ca_file muss eine Datei auf diesem Rechner sein: Kopieren Sie %1 von einem Host, und nennen Sie die Kopie.</translation>
    </message>
    <message>
        <source>No backups were carried over: %1. Fill in &quot;backup&quot;: a bucket, or a mount that all hosts share.</source>
        <translation>Backups wurden nicht übernommen: %1. Füllen Sie „backup“ aus: ein Bucket oder ein eingehängtes Verzeichnis, das alle Hosts teilen.</translation>
    </message>
    <message>
        <source>they lie on a repository host (%1), which Howdah does not have</source>
        <translation>sie liegen auf einem Repository-Host (%1), den es in Howdah nicht gibt</translation>
    </message>
    <message>
        <source>Howdah has no repository of the type %1</source>
        <translation>Howdah hat kein Repository vom Typ %1</translation>
    </message>
    <message>
        <source>each host keeps its own, and they would die with it</source>
        <translation>jeder Host bewahrt seine eigenen auf, und sie gingen mit ihm verloren</translation>
    </message>
    <message>
        <source>Where backups go stands in pgbackrest.conf: give that as a further file, or fill in the backup&apos;s type, bucket, endpoint and region.</source>
        <translation>Wohin die Backups gehen, steht in pgbackrest.conf: Geben Sie diese als weitere Datei an, oder tragen Sie Art, Bucket, Endpunkt und Region der Backups ein.</translation>
    </message>
    <message>
        <source>No calendar event means the same as cron&apos;s &quot;%1&quot;: look at the schedules of &quot;backup&quot;.</source>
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
        <source>&quot;%1&quot; must be true or false, and &quot;%2&quot; was found</source>
        <translation>„%1“ verlangt true oder false, gefunden wurde „%2“</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be a number, and &quot;%2&quot; was found</source>
        <translation>„%1“ verlangt eine Zahl, gefunden wurde „%2“</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be a port, and &quot;%2&quot; was found</source>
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
        <source>&quot;%1&quot; must hold maps</source>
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
        <source>%1:%2: not imported from the group %3, including their variables: %4.</source>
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
        <source>The member list %1 was not imported: the hosts are those of the inventory.</source>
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
        <source>The tag %1 of %2 is the text &quot;%3&quot;, which Patroni treats as true; it was imported as true.</source>
        <translation>Das Tag %1 von %2 ist der Text „%3“, den Patroni als wahr wertet; es wurde als true importiert.</translation>
    </message>
    <message>
        <source>Howdah does not support delayed replicas (recovery_min_apply_delay). The only member was imported as the leader; replicas that you add are not delayed.</source>
        <translation>Howdah unterstützt keine verzögerten Replikate (recovery_min_apply_delay). Das einzige Mitglied wurde als Leader importiert; Replikate, die Sie hinzufügen, sind nicht verzögert.</translation>
    </message>
    <message>
        <source>%1 lists %2 at %3, port %4; the project uses %5, port %6.</source>
        <translation>%1 nennt für %2 die Adresse %3, Port %4; das Projekt verwendet %5, Port %6.</translation>
    </message>
    <message>
        <source>The members of the cluster %1 were not imported.</source>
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
        <source>Of pg_extensions, only those that a database uses were imported. Add any others that you need to postgres.extensions: %1.</source>
        <translation>Von pg_extensions wurden nur die importiert, die eine Datenbank verwendet. Tragen Sie weitere bei Bedarf in postgres.extensions ein: %1.</translation>
    </message>
    <message>
        <source>%1 is %2; the data directory of the new cluster is %3.</source>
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
        <source>The incremental backup at &quot;%1&quot; was imported as a differential backup.</source>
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
        <source>Give each member its own host in a copy of the files.</source>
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
        <source>%1 bytes behind when last seen</source>
        <translation>zuletzt %1 Bytes zurück</translation>
    </message>
    <message>
        <source>its lag is not known</source>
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
        <source>a failover is what a cluster without a leader needs</source>
        <translation>ein Cluster ohne Leader braucht einen Failover</translation>
    </message>
    <message>
        <source>bring a replica back first</source>
        <translation>zuerst eine Replika zurückholen</translation>
    </message>
    <message>
        <source>%1 cannot take over: %2</source>
        <translation>%1 kann nicht übernehmen: %2</translation>
    </message>
    <message>
        <source>it is no member</source>
        <translation>es ist kein Mitglied</translation>
    </message>
    <message>
        <source>it is the leader</source>
        <translation>es ist der Leader</translation>
    </message>
    <message>
        <source>its state is &quot;%1&quot;</source>
        <translation>der Status ist „%1“</translation>
    </message>
    <message>
        <source>name a running replica</source>
        <translation>eine laufende Replika nennen</translation>
    </message>
    <message>
        <source>cluster %1 is paused: Patroni chooses nobody by itself</source>
        <translation>der Cluster %1 ist pausiert: Patroni wählt niemanden von selbst</translation>
    </message>
    <message>
        <source>name the candidate, or resume first</source>
        <translation>den Kandidaten nennen oder zuerst fortsetzen</translation>
    </message>
    <message>
        <source>%1 is stopped cleanly; everything that it has committed reaches %2 (%3).</source>
        <translation>%1 wird sauber angehalten; alles dort Bestätigte erreicht %2 (%3).</translation>
    </message>
    <message>
        <source>Writes fail for a few seconds, until %1 is promoted and HAProxy has seen it.</source>
        <translation>Schreibzugriffe scheitern einige Sekunden lang, bis %1 Leader ist und HAProxy es gesehen hat.</translation>
    </message>
    <message>
        <source>%1 comes back as a replica by itself.</source>
        <translation>%1 kommt von selbst als Replika zurück.</translation>
    </message>
    <message>
        <source>Open connections to the leader are closed.</source>
        <translation>Offene Verbindungen zum Leader werden geschlossen.</translation>
    </message>
    <message>
        <source>It happens at %1, if the cluster is healthy then.</source>
        <translation>Es geschieht um %1, wenn der Cluster dann gesund ist.</translation>
    </message>
    <message>
        <source>Fail over to %1</source>
        <translation>Failover zu %1</translation>
    </message>
    <message>
        <source>%1 leads and is healthy</source>
        <translation>%1 führt und ist gesund</translation>
    </message>
    <message>
        <source>a switchover does the same without loss</source>
        <translation>ein Switchover leistet dasselbe ohne Verlust</translation>
    </message>
    <message>
        <source>it is no member of the cluster</source>
        <translation>es ist kein Mitglied des Clusters</translation>
    </message>
    <message>
        <source>name a member that runs</source>
        <translation>ein laufendes Mitglied nennen</translation>
    </message>
    <message>
        <source>%1 becomes leader whatever it lacks: %2. What the old leader had committed beyond that is lost.</source>
        <translation>%1 wird Leader, was auch immer fehlt: %2. Was der alte Leader darüber hinaus bestätigt hatte, ist verloren.</translation>
    </message>
    <message>
        <source>If the old leader still serves somewhere, switch it off first: two leaders would diverge.</source>
        <translation>Falls der alte Leader noch irgendwo arbeitet, ihn zuerst ausschalten: zwei Leader liefen auseinander.</translation>
    </message>
    <message>
        <source>The old leader is rewound, or made anew, when it comes back.</source>
        <translation>Der alte Leader wird zurückgespult oder neu aufgebaut, wenn er zurückkommt.</translation>
    </message>
    <message>
        <source>Restart PostgreSQL on %1</source>
        <translation>PostgreSQL auf %1 neu starten</translation>
    </message>
    <message>
        <source>%1 is no member of the cluster</source>
        <translation>%1 gehört nicht zum Cluster</translation>
    </message>
    <message>
        <source>Patroni on %1 gives no answer, and no other member lists it</source>
        <translation>Patroni auf %1 antwortet nicht, und kein anderes Mitglied führt es auf</translation>
    </message>
    <message>
        <source>see howdahctl status</source>
        <translation>siehe howdahctl status</translation>
    </message>
    <message>
        <source>%1 waits for no restart</source>
        <translation>%1 wartet auf keinen Neustart</translation>
    </message>
    <message>
        <source>It is the leader: writes stop until it is back. A switchover first keeps that to a few seconds.</source>
        <translation>Es ist der Leader: bis er zurück ist, ruhen die Schreibzugriffe. Ein Switchover vorweg begrenzt das auf wenige Sekunden.</translation>
    </message>
    <message>
        <source>Restart %1 first: a replica that allows less than its leader, of %2, stops replaying until it is restarted.</source>
        <translation>Zuerst %1 neu starten: eine Replika, die von %2 weniger zulässt als ihr Leader, spielt bis zu ihrem Neustart nichts mehr ein.</translation>
    </message>
    <message>
        <source> and </source>
        <translation> und </translation>
    </message>
    <message>
        <source>Only %1 restarts; there is no failover. Its readers are disconnected.</source>
        <translation>Nur %1 startet neu; es gibt keinen Failover. Lesende Verbindungen dorthin brechen ab.</translation>
    </message>
    <message>
        <source>a replica needs at least what its leader %1 runs with, of %2</source>
        <translation>eine Replika braucht von %2 mindestens so viel, wie ihr Leader %1 hat</translation>
    </message>
    <message>
        <source>%1 would go on waiting: %2</source>
        <translation>%1 würde weiter warten: %2</translation>
    </message>
    <message>
        <source>restart %1 first, then %2</source>
        <translation>zuerst %1 neu starten, dann %2</translation>
    </message>
    <message>
        <source>It goes on waiting for another one unless it has replayed the start of %1 by then, which lowered %2.</source>
        <translation>Es wartet auf einen weiteren, falls es bis dahin den Start von %1, der %2 gesenkt hat, nicht eingespielt hat.</translation>
    </message>
    <message>
        <source>It goes on waiting for another restart: %1. Restart %2 first.</source>
        <translation>Es wartet dann auf einen weiteren Neustart: %1. Zuerst %2 neu starten.</translation>
    </message>
    <message>
        <source>It happens at %1.</source>
        <translation>Es geschieht um %1.</translation>
    </message>
    <message>
        <source>Reload the configuration of %1</source>
        <translation>Konfiguration von %1 neu laden</translation>
    </message>
    <message>
        <source>Settings that need no restart take effect; nothing is interrupted.</source>
        <translation>Einstellungen, die keinen Neustart brauchen, werden wirksam; nichts wird unterbrochen.</translation>
    </message>
    <message>
        <source>Copy %1 anew</source>
        <translation>%1 neu kopieren</translation>
    </message>
    <message>
        <source>%1 is the leader: its data is the cluster&apos;s</source>
        <translation>%1 ist der Leader: seine Daten sind die des Clusters</translation>
    </message>
    <message>
        <source>switch over first</source>
        <translation>zuerst ein Switchover</translation>
    </message>
    <message>
        <source>there is no leader to copy from</source>
        <translation>es gibt keinen Leader, von dem kopiert werden könnte</translation>
    </message>
    <message>
        <source>The data of %1 is removed by Patroni and copied anew, from %2.</source>
        <translation>Patroni entfernt die Daten von %1 und kopiert sie neu, von %2.</translation>
    </message>
    <message>
        <source>the backup repository, else from %1</source>
        <translation>dem Backup-Repository, sonst von %1</translation>
    </message>
    <message>
        <source>Until that is done %1 can neither serve readers nor take over.</source>
        <translation>Bis das fertig ist, kann %1 weder Lesende bedienen noch übernehmen.</translation>
    </message>
    <message>
        <source>Pause automatic failover of %1</source>
        <translation>Automatischen Failover von %1 pausieren</translation>
    </message>
    <message>
        <source>If %1 dies, nobody takes over until you resume.</source>
        <translation>Stirbt %1, übernimmt niemand, bis Sie fortsetzen.</translation>
    </message>
    <message>
        <source>cluster %1 is paused already</source>
        <translation>der Cluster %1 ist bereits pausiert</translation>
    </message>
    <message>
        <source>Resume automatic failover of %1</source>
        <translation>Automatischen Failover von %1 fortsetzen</translation>
    </message>
    <message>
        <source>Patroni takes over again: it starts members that are stopped, and elects a leader if there is none.</source>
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
        <source>nothing would change</source>
        <translation>es würde sich nichts ändern</translation>
    </message>
    <message>
        <source>Cancel the scheduled switchover of %1</source>
        <translation>Geplanten Switchover von %1 absagen</translation>
    </message>
    <message>
        <source>The leader stays.</source>
        <translation>Der Leader bleibt.</translation>
    </message>
    <message>
        <source>Cancel the scheduled restart of %1</source>
        <translation>Geplanten Neustart von %1 absagen</translation>
    </message>
    <message>
        <source>It keeps running.</source>
        <translation>Es läuft weiter.</translation>
    </message>
    <message>
        <source>%1 waits for another restart</source>
        <translation>%1 wartet auf einen weiteren Neustart</translation>
    </message>
    <message>
        <source>%1 waits for another restart: %2</source>
        <translation>%1 wartet auf einen weiteren Neustart: %2</translation>
    </message>
    <message>
        <source>There is about %1 to copy: the databases at the last backup.</source>
        <translation>Zu kopieren sind etwa %1: so groß waren die Datenbanken beim letzten Backup.</translation>
    </message>
    <message>
        <source>There is at most %1 to copy: that much is used on the disks of %2&apos;s data.</source>
        <translation>Zu kopieren sind höchstens %1: so viel ist auf den Platten der Daten von %2 belegt.</translation>
    </message>
    <message>
        <source>How much there is to copy is not known.</source>
        <translation>Wie viel zu kopieren ist, ist nicht bekannt.</translation>
    </message>
    <message>
        <source>At the pace of the last full backup that takes about %1.</source>
        <translation>Im Tempo des letzten vollen Backups ist das in etwa %1 getan.</translation>
    </message>
    <message>
        <source>At %1 a second that takes about %2.</source>
        <translation>Mit %1 je Sekunde ist das in etwa %2 getan.</translation>
    </message>
    <message>
        <source>what the lost leader had committed and %1 has not received</source>
        <translation>was der verlorene Leader bestätigt und %1 nicht erhalten hat</translation>
    </message>
    <message>
        <source>Restart PostgreSQL on every member, one after another</source>
        <translation>PostgreSQL auf allen Mitgliedern neu starten, eines nach dem anderen</translation>
    </message>
    <message>
        <source>Restart PostgreSQL on every replica, one after another</source>
        <translation>PostgreSQL auf allen Replikas neu starten, eine nach der anderen</translation>
    </message>
    <message>
        <source>nobody waits for a restart</source>
        <translation>niemand wartet auf einen Neustart</translation>
    </message>
    <message>
        <source>there is no member to restart</source>
        <translation>es gibt kein Mitglied, das neu zu starten wäre</translation>
    </message>
    <message>
        <source>In this order: %1.</source>
        <translation>In dieser Reihenfolge: %1.</translation>
    </message>
    <message>
        <source>The next one begins when the one before serves again; the first that does not ends it.</source>
        <translation>Das nächste beginnt, wenn das vorige wieder dient; das erste, bei dem das ausbleibt, beendet die Reihe.</translation>
    </message>
    <message>
        <source>%1 leads: writes stop until it is back. Nobody takes over meanwhile.</source>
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
        <source>Patroni %1 on %2 copies from where the configuration says</source>
        <translation>Patroni %1 auf %2 kopiert von dort, wo die Konfiguration es sagt</translation>
    </message>
    <message>
        <source>it can be told to copy from the leader since version 4.1</source>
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
        <source>The cluster is paused: only Patroni ends. PostgreSQL on %1 goes on running, and nobody watches over it.</source>
        <translation>Der Cluster ist pausiert: nur Patroni endet. PostgreSQL auf %1 läuft weiter, und niemand wacht darüber.</translation>
    </message>
    <message>
        <source>PostgreSQL on %1 is shut down; its readers are disconnected.</source>
        <translation>PostgreSQL auf %1 wird heruntergefahren; Lesende verlieren ihre Verbindung.</translation>
    </message>
    <message>
        <source>Until it is started again %1 cannot take over, and falls behind.</source>
        <translation>Bis zum nächsten Start kann %1 nicht übernehmen und fällt zurück.</translation>
    </message>
    <message>
        <source>PostgreSQL on %1, the leader, is shut down cleanly.</source>
        <translation>PostgreSQL auf %1, dem Leader, wird sauber heruntergefahren.</translation>
    </message>
    <message>
        <source>%1 takes over; writes fail for a few seconds. A switchover first does the same while it can still be called off.</source>
        <translation>%1 übernimmt; einige Sekunden lang scheitern Schreibzugriffe. Ein Switchover zuvor tut dasselbe, solange es sich noch abbrechen lässt.</translation>
    </message>
    <message>
        <source>Nobody can take over: nothing can be written until it is started again.</source>
        <translation>Niemand kann übernehmen: bis zum nächsten Start kann nichts geschrieben werden.</translation>
    </message>
    <message>
        <source>%1 of %2 voters are left, and %3 are needed.</source>
        <translation>%1 von %2 Stimmen bleiben, und %3 sind nötig.</translation>
    </message>
    <message>
        <source>Without a quorum the leader becomes read-only after ttl (%1 s), and nobody takes over.</source>
        <translation>Ohne Quorum nimmt der Leader nach ttl (%1 s) nichts mehr an, und niemand übernimmt.</translation>
    </message>
    <message>
        <source>Clients that come through %1 are disconnected.</source>
        <translation>Clients, die über %1 kommen, verlieren ihre Verbindung.</translation>
    </message>
    <message>
        <source>No other load balancer runs: clients reach the databases only directly.</source>
        <translation>Kein anderer Load-Balancer läuft: Clients erreichen die Datenbanken nur noch direkt.</translation>
    </message>
    <message>
        <source>%1 goes on for those who know of it.</source>
        <translation>%1 läuft weiter für alle, die davon wissen.</translation>
    </message>
    <message>
        <source>the project has no %1 on %2</source>
        <translation>das Projekt hat kein %1 auf %2</translation>
    </message>
    <message>
        <source>%1 does not answer</source>
        <translation>%1 antwortet nicht</translation>
    </message>
    <message>
        <source>%1 runs on %2 already</source>
        <translation>%1 läuft auf %2 bereits</translation>
    </message>
    <message>
        <source>PostgreSQL comes back with it, as a replica while another member leads.</source>
        <translation>PostgreSQL kommt damit zurück, als Replika, solange ein anderes Mitglied Leader ist.</translation>
    </message>
    <message>
        <source>It votes again as soon as it has caught up.</source>
        <translation>Es stimmt wieder ab, sobald der Rückstand aufgeholt ist.</translation>
    </message>
    <message>
        <source>Clients can come through it again.</source>
        <translation>Clients können wieder darüber kommen.</translation>
    </message>
    <message>
        <source>It stays off until it is started here, or the host is.</source>
        <translation>Es bleibt aus, bis es hier gestartet wird oder der Host neu startet.</translation>
    </message>
    <message>
        <source>Every member takes it over within loop_wait seconds.</source>
        <translation>Jedes Mitglied übernimmt es innerhalb von loop_wait Sekunden.</translation>
    </message>
    <message>
        <source>Waits for a restart of each member, which you choose: %1.</source>
        <translation>Wartet auf einen Neustart jedes Mitglieds, den Sie wählen: %1.</translation>
    </message>
    <message>
        <source>Takes effect without a restart: %1.</source>
        <translation>Wirkt ohne Neustart: %1.</translation>
    </message>
    <message>
        <source>The rules that let clients in are replaced as a whole; whoever is connected stays so.</source>
        <translation>Die Zugangsregeln werden als Ganzes ersetzt; wer verbunden ist, bleibt es.</translation>
    </message>
    <message>
        <source>left behind on timeline %1: what was written there last may exist nowhere else</source>
        <translation>zurückgeblieben auf Timeline %1: Was dort zuletzt geschrieben wurde, gibt es vielleicht nirgends sonst</translation>
    </message>
    <message>
        <source>Patroni can be told to copy from the leader only when the copy overwrites the old data</source>
        <translation>Patroni lässt sich nur dann auf den Leader als Quelle festlegen, wenn die Kopie die alten Daten überschreibt</translation>
    </message>
    <message>
        <source>let it overwrite them, or let the configuration say from where</source>
        <translation>Lassen Sie sie überschreiben, oder lassen Sie die Konfiguration die Quelle bestimmen</translation>
    </message>
    <message>
        <source>%1 has no data that can be read, so there is nothing to keep</source>
        <translation>%1 hat keine lesbaren Daten, also ist nichts zu behalten</translation>
    </message>
    <message>
        <source>let the copy overwrite what is there</source>
        <translation>Lassen Sie die Kopie überschreiben, was dort liegt</translation>
    </message>
    <message>
        <source>the cluster is paused, and Patroni copies to no empty directory until it is resumed</source>
        <translation>Der Cluster ist pausiert, und bis zum Fortsetzen kopiert Patroni nichts in ein leeres Verzeichnis</translation>
    </message>
    <message>
        <source>resume it first, or let the copy overwrite the old data</source>
        <translation>Setzen Sie ihn zuerst fort, oder lassen Sie die Kopie die alten Daten überschreiben</translation>
    </message>
    <message>
        <source>The data of %1 is copied anew, from %2. The old data stay beside it as %3.before-copy-&lt;time&gt;, until you remove them.</source>
        <translation>Die Daten von %1 werden neu kopiert, von %2. Die alten bleiben daneben als %3.before-copy-&lt;Zeit&gt;, bis Sie sie entfernen.</translation>
    </message>
    <message>
        <source>%1 has no room for a copy of %2 beside the old data: %3 are free</source>
        <translation>%1 hat keinen Platz für eine Kopie von %2 neben den alten Daten: %3 sind frei</translation>
    </message>
    <message>
        <source>make room, or let the copy overwrite the old data</source>
        <translation>Schaffen Sie Platz, oder lassen Sie die Kopie die alten Daten überschreiben</translation>
    </message>
    <message>
        <source>%1 is being copied at this moment</source>
        <translation>%1 wird gerade kopiert</translation>
    </message>
    <message>
        <source>wait for it, or let another copy overwrite what it has</source>
        <translation>Warten Sie das ab, oder lassen Sie eine weitere Kopie überschreiben, was dort liegt</translation>
    </message>
    <message>
        <source>etcd is two clusters: %1 is one of %2, and %3 one of %4</source>
        <translation>etcd ist zwei Cluster: %1 gehört zu %2 und %3 zu %4</translation>
    </message>
    <message>
        <source>stop etcd on the voters that should not have come back (systemctl stop etcd), and look again</source>
        <translation>halten Sie etcd auf den Hosts an, die nicht hätten zurückkommen sollen (systemctl stop etcd), und sehen Sie noch einmal nach</translation>
    </message>
    <message>
        <source>Make etcd on %1 a voter anew</source>
        <translation>etcd auf %1 neu zur Stimme machen</translation>
    </message>
    <message>
        <source>Wait until etcd serves</source>
        <translation>Warten, bis etcd arbeitet</translation>
    </message>
    <message>
        <source>it does not run</source>
        <translation>es läuft nicht</translation>
    </message>
    <message>
        <source>it is no member of the etcd that serves; what data it has is of an earlier one</source>
        <translation>es gehört nicht zu dem etcd, das arbeitet; seine Daten stammen von einem früheren</translation>
    </message>
    <message>
        <source>its data are gone</source>
        <translation>seine Daten sind weg</translation>
    </message>
    <message>
        <source>it has its data, and does not run</source>
        <translation>es hat seine Daten und läuft nicht</translation>
    </message>
    <message>
        <source>A voter that joins anew copies all keys from those that serve; data that it has is renamed, not removed.</source>
        <translation>Eine Stimme, die neu beitritt, kopiert alle Schlüssel von denen, die arbeiten; was sie an Daten hat, wird umbenannt, nicht entfernt.</translation>
    </message>
    <message>
        <source>%1 of %2 voters have their data, %3 make a quorum: no key is lost</source>
        <translation>%1 von %2 Stimmen haben ihre Daten, %3 ergeben ein Quorum: kein Schlüssel ist verloren</translation>
    </message>
    <message>
        <source>Patroni starts no PostgreSQL without it</source>
        <translation>ohne es startet Patroni kein PostgreSQL</translation>
    </message>
    <message>
        <source>no voter of etcd that answers has its data, and %1 may</source>
        <translation>keine antwortende Stimme von etcd hat ihre Daten, %1 womöglich schon</translation>
    </message>
    <message>
        <source>bring %1 back first; a new etcd beside the old one would be a second cluster</source>
        <translation>holen Sie zuerst %1 zurück; ein neues etcd neben dem alten wäre ein zweiter Cluster</translation>
    </message>
    <message>
        <source>no voter has its data: etcd begins anew, empty</source>
        <translation>keine Stimme hat ihre Daten: etcd beginnt neu und leer</translation>
    </message>
    <message>
        <source>etcd has lost every key. Patroni writes them anew from the member that is started first: the system identifier from its data, the settings from what it keeps beside them. A scheduled switchover and the history of leaders are gone.</source>
        <translation>etcd hat alle Schlüssel verloren. Patroni schreibt sie neu aus dem Mitglied, das zuerst startet: den System-Identifier aus dessen Daten, die Einstellungen aus dem, was daneben liegt. Ein geplanter Switchover und die Geschichte der Leader sind weg.</translation>
    </message>
    <message>
        <source>no other voter may answer while %1 becomes an etcd of its own</source>
        <translation>keine andere Stimme darf antworten, während %1 ein eigenes etcd wird</translation>
    </message>
    <message>
        <source>its data are copied at rest</source>
        <translation>seine Daten werden im Stillstand kopiert</translation>
    </message>
    <message>
        <source>Copy the data of etcd on %1 aside</source>
        <translation>Die Daten von etcd auf %1 beiseite kopieren</translation>
    </message>
    <message>
        <source>so that there is a way back</source>
        <translation>damit es einen Weg zurück gibt</translation>
    </message>
    <message>
        <source>Make etcd on %1 a cluster of one, once</source>
        <translation>etcd auf %1 einmalig zu einem Cluster aus einem machen</translation>
    </message>
    <message>
        <source>%1 of %2 voters are left, %3 would make a quorum; it keeps its keys and forgets the others</source>
        <translation>%1 von %2 Stimmen sind übrig, %3 ergäben ein Quorum; es behält seine Schlüssel und vergisst die anderen</translation>
    </message>
    <message>
        <source>its data are of the etcd that lost its quorum</source>
        <translation>seine Daten sind von dem etcd, das sein Quorum verloren hat</translation>
    </message>
    <message>
        <source>its data are gone; it copies them from %1</source>
        <translation>seine Daten sind weg; es kopiert sie von %1</translation>
    </message>
    <message>
        <source>The keys that %1 has are kept: the cluster&apos;s settings, its system identifier, the history of leaders. What the others agreed on after %1 last heard of them is lost.</source>
        <translation>Die Schlüssel von %1 bleiben: die Einstellungen des Clusters, sein System-Identifier, die Geschichte der Leader. Was die anderen vereinbart haben, nachdem %1 zuletzt von ihnen gehört hat, ist verloren.</translation>
    </message>
    <message>
        <source>If %1 can be switched on again, do that instead and look again: with %2 voters etcd serves by itself, and nothing is lost.</source>
        <translation>Lässt sich %1 wieder einschalten, tun Sie lieber das und sehen noch einmal nach: mit %2 Stimmen arbeitet etcd von selbst, und nichts ist verloren.</translation>
    </message>
    <message>
        <source>%1 must not come back with its old etcd unattended: enough old voters that see each other would agree on a second leader. Switch one on at a time, and run this again: it makes that voter anew.</source>
        <translation>%1 darf mit dem alten etcd nicht unbeaufsichtigt zurückkommen: genug alte Stimmen, die einander sehen, würden sich auf einen zweiten Leader einigen. Schalten Sie einen Host nach dem anderen ein, und starten Sie dies jeweils noch einmal: es baut diese Stimme neu auf.</translation>
    </message>
    <message>
        <source>Until another voter is back, the cluster stops whenever %1 does.</source>
        <translation>Bis eine weitere Stimme zurück ist, steht der Cluster, sobald %1 steht.</translation>
    </message>
    <message>
        <source>Nothing of etcd is removed: data that are replaced are copied or renamed to ….before-recovery-….</source>
        <translation>Von etcd wird nichts entfernt: ersetzte Daten werden kopiert oder umbenannt in ….before-recovery-….</translation>
    </message>
    <message>
        <source>no data directory %1; is its disk mounted?</source>
        <translation>kein Datenverzeichnis %1; ist seine Platte eingehängt?</translation>
    </message>
    <message>
        <source>%1 is empty</source>
        <translation>%1 ist leer</translation>
    </message>
    <message>
        <source>%1 cannot be read as a cluster&apos;s data</source>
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
        <source>%1: unknown: %2</source>
        <translation>%1: unbekannt: %2</translation>
    </message>
    <message>
        <source>leads</source>
        <translation>ist Leader</translation>
    </message>
    <message>
        <source>Patroni and PostgreSQL run</source>
        <translation>Patroni und PostgreSQL laufen</translation>
    </message>
    <message>
        <source>Patroni runs, PostgreSQL does not</source>
        <translation>Patroni läuft, PostgreSQL nicht</translation>
    </message>
    <message>
        <source>PostgreSQL runs, Patroni does not</source>
        <translation>PostgreSQL läuft, Patroni nicht</translation>
    </message>
    <message>
        <source>off, and without a unit of this cluster</source>
        <translation>aus, und ohne Unit dieses Clusters</translation>
    </message>
    <message>
        <source>off, and does not start with its host</source>
        <translation>aus, und startet nicht mit dem Host</translation>
    </message>
    <message>
        <source>off</source>
        <translation>aus</translation>
    </message>
    <message>
        <source>etcd on %1: unknown: %2</source>
        <translation>etcd auf %1: unbekannt: %2</translation>
    </message>
    <message>
        <source>serves</source>
        <translation>arbeitet</translation>
    </message>
    <message>
        <source>runs without a quorum</source>
        <translation>läuft ohne Quorum</translation>
    </message>
    <message>
        <source>has failed</source>
        <translation>ist gescheitert</translation>
    </message>
    <message>
        <source>etcd on %1: %2, %3</source>
        <translation>etcd auf %1: %2, %3</translation>
    </message>
    <message>
        <source>has its data</source>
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
        <source>%1 wrote on to %2 on timeline %3, which %4 left at %5: what stands between is not in the cluster, and is rewound when %1 follows.</source>
        <translation>%1 schrieb weiter bis %2 auf Timeline %3, die %4 bei %5 verließ: was dazwischen steht, ist nicht im Cluster und wird zurückgespult, wenn %1 folgt.</translation>
    </message>
    <message>
        <source>%1 is unknown and may be newer than %2. Going on without it gives up whatever it has beyond %3: it is rewound, or made anew, when it comes back.</source>
        <translation>%1 ist unbekannt und womöglich neuer als %2. Ohne %1 fortzufahren gibt auf, was dort über %3 hinausgeht: bei der Rückkehr wird es zurückgespult oder neu aufgebaut.</translation>
    </message>
    <message>
        <source>The write-ahead log of %1 could not be read to its end, so it may be newer than %2. Look again: its disk may be faster then. Going on gives up whatever %1 has beyond %3.</source>
        <translation>Das Write-Ahead-Log von %1 ließ sich nicht bis zum Ende lesen, also ist %1 womöglich neuer als %2. Sehen Sie noch einmal nach: die Platte ist dann vielleicht schneller. Fortfahren gibt auf, was %1 über %3 hinaus hat.</translation>
    </message>
    <message>
        <source>the only member with the cluster&apos;s data that could be read: %1</source>
        <translation>das einzige Mitglied, dessen Cluster-Daten lesbar waren: %1</translation>
    </message>
    <message>
        <source>%1, as far as %2; no member goes farther</source>
        <translation>%1, so weit wie %2; kein Mitglied reicht weiter</translation>
    </message>
    <message>
        <source>newest: %1; next is %2 at %3</source>
        <translation>am neuesten: %1; danach %2 bei %3</translation>
    </message>
    <message>
        <source>Start Patroni on %1</source>
        <translation>Patroni auf %1 starten</translation>
    </message>
    <message>
        <source>Wait until %1 follows</source>
        <translation>Warten, bis %1 folgt</translation>
    </message>
    <message>
        <source>it catches up, is rewound, or copies the leader&apos;s data</source>
        <translation>es holt auf, wird zurückgespult oder kopiert die Daten des Leaders</translation>
    </message>
    <message>
        <source>Make a full backup</source>
        <translation>Ein volles Backup machen</translation>
    </message>
    <message>
        <source>%1 has no data and was kept from starting, as by a restore that was cut short: older backups may lead to what that left behind</source>
        <translation>%1 hat keine Daten und war am Starten gehindert, wie von einer abgebrochenen Wiederherstellung: ältere Backups führen womöglich zu dem, was sie verlassen hat</translation>
    </message>
    <message>
        <source>it follows the leader</source>
        <translation>es folgt dem Leader</translation>
    </message>
    <message>
        <source>it has no data, and copies the leader&apos;s; never before there is one</source>
        <translation>es hat keine Daten und kopiert die des Leaders; nie, bevor es einen gibt</translation>
    </message>
    <message>
        <source>Stop Patroni on %1</source>
        <translation>Patroni auf %1 anhalten</translation>
    </message>
    <message>
        <source>it could be elected before %1, which is newer or as new</source>
        <translation>es könnte vor %1 gewählt werden, das neuer oder ebenso neu ist</translation>
    </message>
    <message>
        <source>Wait until %1 leads</source>
        <translation>Warten, bis %1 Leader ist</translation>
    </message>
    <message>
        <source>nobody else is started before</source>
        <translation>vorher wird niemand sonst gestartet</translation>
    </message>
    <message>
        <source>%1 leads; there is nothing to recover.</source>
        <translation>%1 ist Leader; es gibt nichts wieder anzufahren.</translation>
    </message>
    <message>
        <source>Everything runs that is needed: the cluster chooses its leader by itself. Wait, and look again (howdahctl status).</source>
        <translation>Alles Nötige läuft: der Cluster wählt seinen Leader selbst. Warten Sie, und sehen Sie noch einmal nach (howdahctl status).</translation>
    </message>
    <message>
        <source>The cluster has no leader; %1 is newest and goes first.</source>
        <translation>Der Cluster hat keinen Leader; %1 ist am neuesten und startet zuerst.</translation>
    </message>
    <message>
        <source>The cluster has no leader; %1 is the newest that could be read, and goes first.</source>
        <translation>Der Cluster hat keinen Leader; %1 ist von den lesbaren Mitgliedern am neuesten und startet zuerst.</translation>
    </message>
    <message>
        <source>%1 leads; the others can be brought back.</source>
        <translation>%1 ist Leader; die anderen lassen sich zurückholen.</translation>
    </message>
    <message>
        <source>No voter of etcd has its data; etcd begins anew, and %1 is newest and goes first.</source>
        <translation>Keine Stimme von etcd hat ihre Daten; etcd beginnt neu, und %1 ist am neuesten und startet zuerst.</translation>
    </message>
    <message>
        <source>etcd has lost its quorum: %1 of %2 voters are left. It can be made anew from %3.</source>
        <translation>etcd hat sein Quorum verloren: %1 von %2 Stimmen sind übrig. Es lässt sich aus %3 neu aufbauen.</translation>
    </message>
    <message>
        <source>no member of the cluster could be read</source>
        <translation>kein Mitglied des Clusters war lesbar</translation>
    </message>
    <message>
        <source>switch the hosts on, and look again</source>
        <translation>schalten Sie die Hosts ein, und sehen Sie noch einmal nach</translation>
    </message>
    <message>
        <source>the members hold different clusters, and nothing says which one is right</source>
        <translation>die Mitglieder tragen verschiedene Cluster, und nichts sagt, welcher der richtige ist</translation>
    </message>
    <message>
        <source>compare their system identifiers above; move the wrong data directory aside, and look again</source>
        <translation>vergleichen Sie oben ihre System-Identifier; benennen Sie das falsche Datenverzeichnis um, und sehen Sie noch einmal nach</translation>
    </message>
    <message>
        <source>no member that could be read holds the cluster&apos;s data</source>
        <translation>kein lesbares Mitglied hat die Daten des Clusters</translation>
    </message>
    <message>
        <source>mount its disk, or bring the other members back; starting now would begin an empty cluster. If all data is lost, restore the backup first</source>
        <translation>hängen Sie die Platte ein, oder holen Sie die anderen Mitglieder zurück; jetzt zu starten begänne einen leeren Cluster. Sind alle Daten verloren, stellen Sie zuerst das Backup wieder her</translation>
    </message>
    <message>
        <source>the cluster is paused: Patroni starts and promotes nobody</source>
        <translation>der Cluster ist pausiert: Patroni startet und befördert niemanden</translation>
    </message>
    <message>
        <source>resume it (howdahctl resume), and look again</source>
        <translation>setzen Sie ihn fort (howdahctl resume), und sehen Sie noch einmal nach</translation>
    </message>
    <message>
        <source>The cluster is paused: Patroni promotes nobody by itself. Resume it (howdahctl resume) when Patroni runs again.</source>
        <translation>Der Cluster ist pausiert: Patroni befördert niemanden von selbst. Setzen Sie ihn fort (howdahctl resume), sobald Patroni wieder läuft.</translation>
    </message>
    <message>
        <source>etcd serves and knows nothing of this cluster. Patroni writes its keys anew from the member that is started first.</source>
        <translation>etcd arbeitet und weiß nichts von diesem Cluster. Patroni schreibt dessen Schlüssel neu aus dem Mitglied, das zuerst startet.</translation>
    </message>
    <message>
        <source>%1 holds another cluster&apos;s data (system identifier %2, not %3): it is not started.</source>
        <translation>%1 hat die Daten eines anderen Clusters (System-Identifier %2, nicht %3): es wird nicht gestartet.</translation>
    </message>
    <message>
        <source>Until etcd serves again nobody leads: PostgreSQL is read-only or off.</source>
        <translation>Bis etcd wieder arbeitet, gibt es keinen Leader: PostgreSQL ist nur lesbar oder aus.</translation>
    </message>
    <message>
        <source>%1 goes on leading meanwhile.</source>
        <translation>%1 bleibt derweil Leader.</translation>
    </message>
    <message>
        <source>everything that etcd knew</source>
        <translation>alles, was etcd wusste</translation>
    </message>
    <message>
        <source>what etcd knew and its voter on %1 does not</source>
        <translation>was etcd wusste und seine Stimme auf %1 nicht</translation>
    </message>
    <message>
        <source>what %1 alone has committed: it could not be read</source>
        <translation>was allein %1 bestätigt hat: es war nicht lesbar</translation>
    </message>
    <message>
        <source>what %1 alone has committed: its log could not be read to the end</source>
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
        <source>set one up in the project, and deploy</source>
        <translation>richten Sie eines im Projekt ein, und spielen Sie es aus</translation>
    </message>
    <message>
        <source>the cluster has no leader</source>
        <translation>der Cluster hat keinen Leader</translation>
    </message>
    <message>
        <source>bring it back first (howdahctl recover): its newest data are kept, too</source>
        <translation>fahren Sie ihn zuerst wieder an (howdahctl recover): auch seine neuesten Daten bleiben so erhalten</translation>
    </message>
    <message>
        <source>name a database host of the project, or none</source>
        <translation>nennen Sie einen Datenbank-Host des Projekts oder keinen</translation>
    </message>
    <message>
        <source>the data of %1 cannot be seen</source>
        <translation>die Daten von %1 sind nicht zu sehen</translation>
    </message>
    <message>
        <source>every member has to be there: one that comes back later would bring the data that were left behind</source>
        <translation>alle Mitglieder müssen da sein: eines, das später zurückkommt, brächte die verlassenen Daten mit</translation>
    </message>
    <message>
        <source>%1 is tagged nofailover, and would not lead with the restored data</source>
        <translation>%1 trägt nofailover und würde mit den wiederhergestellten Daten nicht Leader</translation>
    </message>
    <message>
        <source>let another member make the copy</source>
        <translation>lassen Sie ein anderes Mitglied die Kopie machen</translation>
    </message>
    <message>
        <source>the cluster is paused: Patroni would end and leave PostgreSQL running</source>
        <translation>der Cluster ist pausiert: Patroni würde enden und PostgreSQL laufen lassen</translation>
    </message>
    <message>
        <source>resume it first (howdahctl resume)</source>
        <translation>setzen Sie ihn zuerst fort (howdahctl resume)</translation>
    </message>
    <message>
        <source>%1 is yet to come</source>
        <translation>%1 kommt erst noch</translation>
    </message>
    <message>
        <source>it is %1 now</source>
        <translation>jetzt ist es %1</translation>
    </message>
    <message>
        <source>at %1 the cluster went back to %2: what was written between is on timeline %3</source>
        <translation>am %1 kehrte der Cluster zu %2 zurück: was dazwischen geschrieben wurde, liegt auf Timeline %3</translation>
    </message>
    <message>
        <source>name that timeline to return there (howdahctl restore --timeline %1)</source>
        <translation>nennen Sie diese Timeline, um dorthin zurückzukehren (howdahctl restore --timeline %1)</translation>
    </message>
    <message>
        <source>no backup was found in the repository</source>
        <translation>im Repository war kein Backup zu finden</translation>
    </message>
    <message>
        <source>howdahctl check says whether it can be reached; howdahctl backup makes one</source>
        <translation>howdahctl check sagt, ob es erreichbar ist; howdahctl backup macht eines</translation>
    </message>
    <message>
        <source>nothing can be restored to %1</source>
        <translation>auf %1 lässt sich nichts wiederherstellen</translation>
    </message>
    <message>
        <source>the oldest backup ended at %1: choose a moment after it</source>
        <translation>das älteste Backup endete am %1: wählen Sie einen Zeitpunkt danach</translation>
    </message>
    <message>
        <source>%1 has %2</source>
        <translation>%1 hat %2</translation>
    </message>
    <message>
        <source>there is no room for another copy beside the data, which takes %1: %2</source>
        <translation>neben den Daten ist kein Platz für eine weitere Kopie, die %1 braucht: %2</translation>
    </message>
    <message>
        <source>what members have is kept, not overwritten: make room on those disks, or enlarge them</source>
        <translation>was die Mitglieder haben, bleibt und wird nicht überschrieben: schaffen Sie Platz auf diesen Platten, oder vergrößern Sie sie</translation>
    </message>
    <message>
        <source>, timeline %1</source>
        <translation>, Timeline %1</translation>
    </message>
    <message>
        <source>; %1 free beside its data</source>
        <translation>; %1 frei neben seinen Daten</translation>
    </message>
    <message>
        <source>backup %1 (%2), ended at %3, %4</source>
        <translation>Backup %1 (%2), beendet am %3, %4</translation>
    </message>
    <message>
        <source>The cluster serves on while %1 copies the data from the repository and replays the log. %2</source>
        <translation>Der Cluster arbeitet weiter, während %1 die Daten aus dem Repository kopiert und das Log einspielt. %2</translation>
    </message>
    <message>
        <source>The copy stays beside the data of %1; nothing else is changed.</source>
        <translation>Die Kopie bleibt neben den Daten von %1; sonst ändert sich nichts.</translation>
    </message>
    <message>
        <source>Then PostgreSQL is off on all members until %1 leads with the restored data: some minutes.</source>
        <translation>Dann ist PostgreSQL auf allen Mitgliedern aus, bis %1 mit den wiederhergestellten Daten Leader ist: einige Minuten.</translation>
    </message>
    <message>
        <source>Until then nothing can be written: the synchronous mode is strict.</source>
        <translation>Bis dahin kann nichts geschrieben werden: der synchrone Modus ist strikt.</translation>
    </message>
    <message>
        <source>What the members have now is renamed, and stays on their disks until you remove it.</source>
        <translation>Was die Mitglieder jetzt haben, wird umbenannt und bleibt auf ihren Platten, bis Sie es entfernen.</translation>
    </message>
    <message>
        <source>Archive what %1 has written until now</source>
        <translation>Archivieren, was %1 bisher geschrieben hat</translation>
    </message>
    <message>
        <source>recovery finds the moment by what comes after it</source>
        <translation>der Zeitpunkt wird an dem erkannt, was danach kommt</translation>
    </message>
    <message>
        <source>beside its data; the cluster serves on</source>
        <translation>neben seinen Daten; der Cluster arbeitet weiter</translation>
    </message>
    <message>
        <source>Archive what %1 has written since</source>
        <translation>Archivieren, was %1 seitdem geschrieben hat</translation>
    </message>
    <message>
        <source>a way back leads there</source>
        <translation>ein Weg zurück führt dorthin</translation>
    </message>
    <message>
        <source>last, as it leads; from here on the cluster does not serve</source>
        <translation>zuletzt, als Leader; ab hier arbeitet der Cluster nicht</translation>
    </message>
    <message>
        <source>it must not take the lead</source>
        <translation>es darf nicht Leader werden</translation>
    </message>
    <message>
        <source>Rename the data of %1</source>
        <translation>Die Daten von %1 umbenennen</translation>
    </message>
    <message>
        <source>they are of a future that no longer comes, and are kept</source>
        <translation>sie sind aus einer Zukunft, die nicht mehr kommt, und bleiben erhalten</translation>
    </message>
    <message>
        <source>Have Patroni forget how far the cluster was</source>
        <translation>Patroni vergessen lassen, wie weit der Cluster war</translation>
    </message>
    <message>
        <source>it would let nobody lead who is behind that</source>
        <translation>es ließe sonst niemanden Leader werden, der dahinter liegt</translation>
    </message>
    <message>
        <source>Put the copy in the place of the data of %1</source>
        <translation>Die Kopie an die Stelle der Daten von %1 setzen</translation>
    </message>
    <message>
        <source>nobody else has data</source>
        <translation>niemand sonst hat Daten</translation>
    </message>
    <message>
        <source>the cluster serves again</source>
        <translation>der Cluster arbeitet wieder</translation>
    </message>
    <message>
        <source>the others are copied from it: older ones lead to what was left behind</source>
        <translation>die anderen werden daraus kopiert: ältere führen zu dem, was verlassen wurde</translation>
    </message>
    <message>
        <source>it copies the restored data</source>
        <translation>es kopiert die wiederhergestellten Daten</translation>
    </message>
    <message>
        <source>then the cluster is whole again</source>
        <translation>dann ist der Cluster wieder vollständig</translation>
    </message>
    <message>
        <source>Restore a copy of %1 as of %2</source>
        <translation>Eine Kopie von %1 wiederherstellen, Stand %2</translation>
    </message>
    <message>
        <source>Take cluster %1 back to %2</source>
        <translation>Cluster %1 auf %2 zurücksetzen</translation>
    </message>
    <message>
        <source>everything that was written to %1 after %2</source>
        <translation>alles, was nach %2 in %1 geschrieben wurde</translation>
    </message>
    <message>
        <source>that is the last %1</source>
        <translation>das sind die letzten %1</translation>
    </message>
    <message>
        <source>%1 serves alone until it is backed up and %2 has copied it.</source>
        <translation>%1 arbeitet allein, bis ein Backup davon da ist und %2 es kopiert hat.</translation>
    </message>
    <message>
        <source>%1 serves alone until it is backed up and the others have copied it.</source>
        <translation>%1 arbeitet allein, bis ein Backup davon da ist und die anderen es kopiert haben.</translation>
    </message>
    <message>
        <source>its data come first</source>
        <translation>zuerst kommen seine Daten an die Reihe</translation>
    </message>
    <message>
        <source>Rename the data of %1 back</source>
        <translation>Den Daten von %1 ihren Namen zurückgeben</translation>
    </message>
    <message>
        <source>a restore was cut short before its copy took their place</source>
        <translation>eine Wiederherstellung wurde abgebrochen, bevor ihre Kopie an deren Stelle kam</translation>
    </message>
    <message>
        <source>The data of %1 were restored, and no server has opened them yet. The cluster goes on as of the moment of that restore.</source>
        <translation>Die Daten von %1 wurden wiederhergestellt, und noch kein Server hat sie geöffnet. Der Cluster macht mit dem Zeitpunkt dieser Wiederherstellung weiter.</translation>
    </message>
    <message>
        <source>A restore was cut short before it changed any data. The cluster goes on as it was, and the same restore can be asked for again.</source>
        <translation>Eine Wiederherstellung wurde abgebrochen, bevor sie Daten verändert hat. Der Cluster macht weiter, wie er war, und dieselbe Wiederherstellung kann noch einmal verlangt werden.</translation>
    </message>
    <message>
        <source>End the recovery of the restored data of %1</source>
        <translation>Das Recovery der wiederhergestellten Daten von %1 beenden</translation>
    </message>
    <message>
        <source>Patroni would replay what was written after their moment, too</source>
        <translation>Patroni würde auch einspielen, was nach ihrem Zeitpunkt geschrieben wurde</translation>
    </message>
    <message>
        <source>a restore has renamed its data to %1, </source>
        <translation>eine Wiederherstellung hat seine Daten in %1 umbenannt, </translation>
    </message>
    <message>
        <source>restored, and not opened yet, </source>
        <translation>wiederhergestellt und noch nicht geöffnet, </translation>
    </message>
    <message>
        <source>those are renamed</source>
        <translation>diese werden umbenannt</translation>
    </message>
    <message>
        <source>a restore was cut short, and its copy may lead on %1, whose data cannot be seen</source>
        <translation>eine Wiederherstellung wurde abgebrochen, und ihre Kopie führt womöglich auf %1, dessen Daten nicht zu sehen sind</translation>
    </message>
    <message>
        <source>switch that host on, mount its disk, and look again. If it is lost for good, bring the data back from the repository (pgbackrest restore): what the members had may not start, as the log has gone on without it</source>
        <translation>diesen Host einschalten, seine Platte einhängen und noch einmal nachsehen. Ist er für immer verloren, die Daten aus dem Repository zurückholen (pgbackrest restore): Was die Mitglieder hatten, startet womöglich nicht, weil das Log ohne es weitergegangen ist</translation>
    </message>
    <message>
        <source>it has the restored data: %1</source>
        <translation>es hat die wiederhergestellten Daten: %1</translation>
    </message>
    <message>
        <source>The cluster has no leader; %1 has restored data and goes first.</source>
        <translation>Der Cluster hat keinen Leader; %1 hat wiederhergestellte Daten und startet zuerst.</translation>
    </message>
    <message>
        <source>to any moment</source>
        <translation>zu jedem Zeitpunkt</translation>
    </message>
    <message>
        <source>Then the cluster went back: what was written until %1 is on timeline %2.</source>
        <translation>Danach ging der Cluster zurück: Was bis %1 geschrieben wurde, steht auf Timeline %2.</translation>
    </message>
    <message>
        <source>WAL %1 is not archived.</source>
        <translation>WAL %1 ist nicht archiviert.</translation>
    </message>
    <message>
        <source>%1 is on timeline %2, and no history says that %3 came by it: what %1 alone wrote there is not in the cluster, and is rewound when %1 follows.</source>
        <translation>%1 ist auf Timeline %2, und keine Historie sagt, dass %3 von dort kam: was nur %1 dort geschrieben hat, ist nicht im Cluster und wird zurückgespult, wenn %1 folgt.</translation>
    </message>
    <message>
        <source>to keep it, copy %1 of %2 before</source>
        <translation>um es zu behalten, kopieren Sie vorher %1 von %2</translation>
    </message>
    <message>
        <source>what %1 alone wrote on timeline %2</source>
        <translation>was nur %1 auf Timeline %2 geschrieben hat</translation>
    </message>
    <message>
        <source>what %1 alone wrote on timeline %2 after %3</source>
        <translation>was nur %1 auf Timeline %2 nach %3 geschrieben hat</translation>
    </message>
    <message>
        <source>%1 of write-ahead log</source>
        <translation>%1 Write-Ahead-Log</translation>
    </message>
    <message>
        <source>Nothing can be written until then: the synchronous mode is strict, and there is no other replica.</source>
        <translation>Bis dahin kann nichts geschrieben werden: Der synchrone Modus ist strikt, und es gibt keine andere Replika.</translation>
    </message>
    <message>
        <source>the replica that is best then</source>
        <translation>die dann beste Replika</translation>
    </message>
    <message>
        <source>Switch over from %1</source>
        <translation>Führung von %1 abgeben</translation>
    </message>
    <message>
        <source>%1 has no replica that could take over</source>
        <translation>%1 hat keine Replika, die übernehmen könnte</translation>
    </message>
    <message>
        <source>no replica of %1 can take over: %2</source>
        <translation>keine Replika von %1 kann übernehmen: %2</translation>
    </message>
    <message>
        <source>%1 is stopped cleanly; everything that it has committed reaches its successor.</source>
        <translation>%1 wird sauber angehalten; alles, was es bestätigt hat, erreicht seinen Nachfolger.</translation>
    </message>
    <message>
        <source>Logical replication slots that stay behind: %1. Whoever reads through them has to be set up anew. Those in postgres.slots of the project go along.</source>
        <translation>Logische Replikationsslots, die zurückbleiben: %1. Wer über sie liest, muss neu eingerichtet werden. Die in postgres.slots des Projekts gehen mit.</translation>
    </message>
    <message>
        <source>Not seen serving, and possibly with later rows: %1. If one can come back soon, wait for it.</source>
        <translation>Nicht in Betrieb zu sehen und vielleicht mit späteren Zeilen: %1. Wenn eines bald zurückkommen kann, warten Sie darauf.</translation>
    </message>
    <message>
        <source>Without a quorum the leader goes on only while every member confirms it, and nobody takes over.</source>
        <translation>Ohne Quorum macht der Leader nur weiter, solange jedes Mitglied ihn bestätigt, und niemand übernimmt.</translation>
    </message>
    <message>
        <source>nobody will take over by itself: %1</source>
        <translation>von selbst wird niemand übernehmen: %1</translation>
    </message>
    <message>
        <source>Forget old versions of etcd’s keys</source>
        <translation>Alte Fassungen der Schlüssel von etcd vergessen</translation>
    </message>
    <message>
        <source>etcd is out of space and takes no writes; every key stays as it is</source>
        <translation>etcd hat keinen Platz mehr und nimmt nichts Neues an; jeder Schlüssel bleibt, wie er ist</translation>
    </message>
    <message>
        <source>Defragment etcd on %1</source>
        <translation>etcd auf %1 defragmentieren</translation>
    </message>
    <message>
        <source>it gives the room back; the others serve meanwhile</source>
        <translation>es gibt den Platz zurück; die anderen dienen unterdessen</translation>
    </message>
    <message>
        <source>Take back etcd’s alarm</source>
        <translation>Den Alarm von etcd zurücknehmen</translation>
    </message>
    <message>
        <source>it takes writes again, and Patroni can choose a leader</source>
        <translation>es nimmt wieder Neues an, und Patroni kann einen Leader bestimmen</translation>
    </message>
    <message>
        <source>Patroni runs, and PostgreSQL cannot start: %1 has its port</source>
        <translation>Patroni läuft, und PostgreSQL kann nicht starten: %1 hat seinen Port</translation>
    </message>
    <message>
        <source>off, and could not start: %1 has its port</source>
        <translation>aus, und könnte nicht starten: %1 hat seinen Port</translation>
    </message>
    <message>
        <source>etcd is out of space: it takes no writes, and nobody can be chosen to lead. Room can be made.</source>
        <translation>etcd hat keinen Platz mehr: Es nimmt nichts Neues an, und niemand kann Leader werden. Platz lässt sich schaffen.</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>the members cannot start, because another server has their port: %1</source>
        <translation>die Mitglieder können nicht starten, weil ein anderer Server ihren Port hat: %1</translation>
    </message>
    <message>
        <source>deploy again (howdahctl deploy): the plan names that server, stops Debian&apos;s own and keeps it from starting with the host; its data stay</source>
        <translation>erneut ausrollen (howdahctl deploy): Der Plan nennt diesen Server, hält Debians eigenen an und lässt ihn nicht mehr mit dem Host starten; seine Daten bleiben</translation>
    </message>
    <message>
        <source>Patroni itself goes by it from its next look on: %1.</source>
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
        <source>%1 does not answer but holds the leader lock for up to %2 s; automatic failover is paused, so fail over or resume when the lock has expired</source>
        <translation>%1 antwortet nicht, hält aber noch bis zu %2 s die Leader-Sperre; der automatische Failover ist pausiert: Führen Sie nach Ablauf der Sperre einen Failover aus, oder beenden Sie die Pause</translation>
    </message>
    <message>
        <source>%1 does not answer but holds the leader lock; Patroni is waiting up to %2 s for the lock to expire before it elects a new leader</source>
        <translation>%1 antwortet nicht, hält aber die Leader-Sperre; Patroni wartet bis zu %2 s auf ihren Ablauf und wählt dann einen neuen Leader</translation>
    </message>
    <message>
        <source>wait for the lock to expire. If it does not, %1 is still running and renews it: check the connection from this computer to %1</source>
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
        <source>%1 is not mounted, so its data are unknown</source>
        <translation>%1 ist nicht eingehängt, daher sind die Daten unbekannt</translation>
    </message>
    <message>
        <source>it is not in the project</source>
        <translation>es steht nicht im Projekt</translation>
    </message>
    <message>
        <source>Only if the disk is lost for good, remove its line from /etc/fstab instead: that gives up the data that only %1 has.</source>
        <translation>Nur wenn die Platte endgültig verloren ist, entfernen Sie stattdessen ihre Zeile aus /etc/fstab: Damit geben Sie die Daten auf, die nur %1 hat.</translation>
    </message>
    <message>
        <source>%1 is not mounted on %2, which may have the newest data</source>
        <translation>%1 ist auf %2 nicht eingehängt, wo die neuesten Daten liegen können</translation>
    </message>
    <message>
        <source>%1 is not mounted on %2</source>
        <translation>%1 ist auf %2 nicht eingehängt</translation>
    </message>
    <message>
        <source>%1 cannot accept writes: %2 is full</source>
        <translation>%1 kann keine Schreibzugriffe annehmen: %2 ist voll</translation>
    </message>
    <message>
        <source>PostgreSQL starts on no member; %1 reports: %2</source>
        <translation>PostgreSQL startet auf keinem Mitglied; %1 meldet: %2</translation>
    </message>
    <message>
        <source>Fix the error, on %1 first: it has the newest data. For the full log, run howdahctl logs PROJECT %1.</source>
        <translation>Beheben Sie den Fehler, zuerst auf %1: Dort liegen die neuesten Daten. Das ganze Log zeigt howdahctl logs PROJECT %1.</translation>
    </message>
    <message>
        <source>%1 is not started, because %2 is not mounted.</source>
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
        <source>%1 is the leader, and no service has to be started.</source>
        <translation>%1 ist der Leader, und kein Dienst muss gestartet werden.</translation>
    </message>
    <message>
        <source>The data of %1 could not be read and may be the newest. If Patroni elects no leader, bring %1 back before you consider a failover.</source>
        <translation>Die Daten von %1 konnten nicht gelesen werden und sind womöglich die neuesten. Wenn Patroni keinen Leader wählt, holen Sie %1 zurück, bevor Sie einen Failover erwägen.</translation>
    </message>
    <message>
        <source>Patroni may still elect another member: see howdahctl status.</source>
        <translation>Patroni kann noch ein anderes Mitglied wählen: siehe howdahctl status.</translation>
    </message>
    <message>
        <source>Restore and verify a copy on %1, as of %2</source>
        <translation>Auf %1 eine Kopie mit Stand %2 wiederherstellen und prüfen</translation>
    </message>
    <message>
        <source>Archive the new timeline of %1</source>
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
</context>
<context>
    <name>howdah::Plan</name>
    <message>
        <source>cluster %1 is run by %2, which Howdah did not set up: it is only watched and steered</source>
        <translation>der Cluster %1 wird von %2 betrieben, das Howdah nicht eingerichtet hat: Er wird nur beobachtet und gesteuert</translation>
    </message>
    <message>
        <source>use the tool that made it; or, while it runs, move it to Howdah: howdahctl adopt HOST…</source>
        <translation>nehmen Sie das Werkzeug, das ihn angelegt hat; oder holen Sie ihn im laufenden Betrieb zu Howdah: howdahctl adopt HOST…</translation>
    </message>
    <message>
        <source>nothing is known of %1, so nothing can be planned</source>
        <translation>über %1 ist nichts bekannt, daher lässt sich nichts planen</translation>
    </message>
    <message>
        <source>make it reachable, or take it out of the project</source>
        <translation>machen Sie den Host erreichbar, oder nehmen Sie ihn aus dem Projekt</translation>
    </message>
    <message>
        <source>Patroni&apos;s REST API</source>
        <translation>REST-API von Patroni</translation>
    </message>
    <message>
        <source>etcd&apos;s clients</source>
        <translation>Clients von etcd</translation>
    </message>
    <message>
        <source>etcd&apos;s members</source>
        <translation>Mitglieder von etcd</translation>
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
        <source>HAProxy&apos;s statistics</source>
        <translation>Statistik von HAProxy</translation>
    </message>
    <message>
        <source>%1, named by packages.folder, has a file that cannot be read, %2: %3</source>
        <translation>%1, genannt in packages.folder, enthält eine Datei, die nicht lesbar ist, %2: %3</translation>
    </message>
    <message>
        <source>let your account read it</source>
        <translation>geben Sie Ihrem Konto das Recht, sie zu lesen</translation>
    </message>
    <message>
        <source>%1, named by packages.folder, has no packages</source>
        <translation>%1, genannt in packages.folder, enthält keine Pakete</translation>
    </message>
    <message>
        <source>put the .deb or .rpm files of all packages there, with those that they need</source>
        <translation>legen Sie die .deb- oder .rpm-Dateien aller Pakete dort ab, samt ihren Abhängigkeiten</translation>
    </message>
    <message>
        <source>%1, named by packages.folder, has rpms without an index</source>
        <translation>%1, genannt in packages.folder, enthält RPM-Pakete ohne Index</translation>
    </message>
    <message>
        <source>make it on a host with dnf: createrepo_c %1</source>
        <translation>erzeugen Sie ihn auf einem Host mit dnf: createrepo_c %1</translation>
    </message>
    <message>
        <source>%1, named by %2, cannot be read: %3</source>
        <translation>%1, genannt in %2, ist nicht lesbar: %3</translation>
    </message>
    <message>
        <source>correct %1, or put the file there</source>
        <translation>berichtigen Sie %1, oder legen Sie die Datei dort ab</translation>
    </message>
    <message>
        <source>%1 would run PostgreSQL %2 and %3 PostgreSQL %4; members of a cluster run one version</source>
        <translation>auf %1 liefe PostgreSQL %2, auf %3 aber PostgreSQL %4; die Mitglieder eines Clusters brauchen dieselbe Version</translation>
    </message>
    <message>
        <source>take hosts of one release, or set packages.source to pgdg and postgres.version</source>
        <translation>nehmen Sie Hosts mit demselben Release, oder setzen Sie packages.source auf pgdg und geben Sie postgres.version an</translation>
    </message>
    <message>
        <source>%1 has %2 and %3 has %4, which sort texts of %5 differently: after a switchover, indexes would miss rows that are there</source>
        <translation>%1 hat %2 und %3 hat %4, die Texte in %5 verschieden sortieren: Nach einem Switchover fänden Indizes vorhandene Zeilen nicht</translation>
    </message>
    <message>
        <source>take hosts of one release; a new cluster can also have postgres.locale: C.UTF-8</source>
        <translation>nehmen Sie Hosts mit demselben Release; für einen neuen Cluster geht auch postgres.locale: C.UTF-8</translation>
    </message>
    <message>
        <source>lets the superuser postgres log in from the members alone, no longer from client networks and through load balancers</source>
        <translation>erlaubt dem Superuser postgres die Anmeldung nur noch von den Mitgliedern aus, nicht mehr aus Client-Netzen und über Load-Balancer</translation>
    </message>
    <message>
        <source>for an exception, add a line to postgres.hba in the project: hostssl all postgres ADDRESS/32 scram-sha-256</source>
        <translation>für eine Ausnahme ergänzen Sie postgres.hba im Projekt um eine Zeile: hostssl all postgres ADRESSE/32 scram-sha-256</translation>
    </message>
    <message>
        <source>takes a line out of pg_hba.conf: %1</source>
        <translation>entfernt eine Zeile aus pg_hba.conf: %1</translation>
    </message>
    <message>
        <source>to keep it, add it to postgres.hba in the project</source>
        <translation>soll sie bleiben, nehmen Sie sie im Projekt in postgres.hba auf</translation>
    </message>
    <message>
        <source>Make sure that Patroni&apos;s roles are there</source>
        <translation>Dafür sorgen, dass es Patronis Rollen gibt</translation>
    </message>
    <message>
        <source>Finish the interrupted bootstrap</source>
        <translation>Unterbrochenes Anlegen beenden</translation>
    </message>
    <message>
        <source>Create role %1, which Patroni could not</source>
        <translation>Rolle %1 anlegen, was Patroni nicht konnte</translation>
    </message>
    <message>
        <source>Create role %1, if Patroni could not</source>
        <translation>Rolle %1 anlegen, falls Patroni es nicht konnte</translation>
    </message>
    <message>
        <source>Create databases and extensions if this member leads</source>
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
        <source>mount it, or set disks.mode to format and name a blank device, or to none</source>
        <translation>hängen Sie dort etwas ein; oder setzen Sie disks.mode auf format und nennen Sie ein leeres Gerät; oder setzen Sie es auf none</translation>
    </message>
    <message>
        <source>Prepare disks</source>
        <translation>Platten vorbereiten</translation>
    </message>
    <message>
        <source>%1 and %2 on %3 are to be on the same device %4</source>
        <translation>%1 und %2 sollen auf %3 auf demselben Gerät %4 liegen</translation>
    </message>
    <message>
        <source>name another device for one of them</source>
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
        <source>Set PostgreSQL&apos;s parameters and access rules</source>
        <translation>Parameter und Zugriffsregeln von PostgreSQL setzen</translation>
    </message>
    <message>
        <source>Set the dynamic configuration</source>
        <translation>Dynamische Konfiguration setzen</translation>
    </message>
    <message>
        <source>%1 of %2 voters of etcd have lost their data, and the members of cluster %3 have theirs</source>
        <translation>%1 von %2 Stimmen in etcd haben ihre Daten verloren, die Mitglieder des Clusters %3 haben ihre noch</translation>
    </message>
    <message>
        <source>recover the cluster instead (howdahctl recover; in the window Cluster, Recover): it makes etcd anew and starts the newest member first</source>
        <translation>lassen Sie den Cluster stattdessen wieder anlaufen (howdahctl recover; im Fenster Wiederanlauf im Menü Cluster): Das legt etcd neu an und startet das Mitglied mit den neuesten Daten zuerst</translation>
    </message>
    <message>
        <source>etcd is out of space (alarm NOSPACE), and takes no writes</source>
        <translation>etcd hat keinen Platz mehr (Alarm NOSPACE) und nimmt keine Schreibzugriffe an</translation>
    </message>
    <message>
        <source>make room in it first (howdahctl recover; in the window Cluster, Recover)</source>
        <translation>schaffen Sie dort zuerst Platz (howdahctl recover; im Fenster Wiederanlauf im Menü Cluster)</translation>
    </message>
    <message>
        <source>the other voters of etcd reach %1 at %2, and the project wants %3</source>
        <translation>die übrigen Stimmen in etcd erreichen %1 unter %2, das Projekt verlangt aber %3</translation>
    </message>
    <message>
        <source>etcd on %1 runs with TLS, and the project wants it without</source>
        <translation>etcd auf %1 läuft mit TLS, das Projekt verlangt es aber ohne</translation>
    </message>
    <message>
        <source>etcd on %1 runs without TLS, and the project wants it with</source>
        <translation>etcd auf %1 läuft ohne TLS, das Projekt verlangt es aber mit</translation>
    </message>
    <message>
        <source>take &quot;tls: false&quot; out of the project&apos;s section security: a cluster keeps TLS once it has it</source>
        <translation>entfernen Sie „tls: false“ aus dem Abschnitt security des Projekts: Ein Cluster, der TLS einmal hat, behält es</translation>
    </message>
    <message>
        <source>write &quot;security: {tls: false}&quot; into the project: a cluster that was deployed without TLS stays without</source>
        <translation>schreiben Sie „security: {tls: false}“ ins Projekt: Ein Cluster, der ohne TLS ausgerollt wurde, bleibt ohne</translation>
    </message>
    <message>
        <source>%1 trusts another CA than the one among this project&apos;s secrets</source>
        <translation>%1 vertraut einer anderen CA als der in den Geheimnissen dieses Projekts</translation>
    </message>
    <message>
        <source>deploy with the secrets that the cluster was made with (%1 and %2): with a new CA its members would no longer trust each other</source>
        <translation>rollen Sie mit den Geheimnissen aus, mit denen der Cluster angelegt wurde (%1 und %2): Mit einer neuen CA würden seine Mitglieder einander nicht mehr vertrauen</translation>
    </message>
    <message>
        <source>etcd already runs on %1 with settings that are not of cluster %2</source>
        <translation>auf %1 läuft schon ein etcd, dessen Einstellungen nicht zum Cluster %2 gehören</translation>
    </message>
    <message>
        <source>take the role etcd to other hosts, or stop that etcd and move %1 aside; to run beside it, set etcd.own_service and other ports</source>
        <translation>geben Sie die Rolle etcd anderen Hosts, oder halten Sie dieses etcd an und legen Sie %1 beiseite; sollen beide nebeneinander laufen, setzen Sie etcd.own_service und andere Ports</translation>
    </message>
    <message>
        <source>%1 on %2 has etcd %3, which Patroni cannot use</source>
        <translation>%1 auf %2 hat etcd %3, mit dem Patroni nicht arbeiten kann</translation>
    </message>
    <message>
        <source>give the role etcd to hosts of a newer release, or set packages.source to custom with a repository that has etcd 3.4 or newer</source>
        <translation>geben Sie die Rolle etcd Hosts mit einem neueren Release, oder setzen Sie packages.source auf custom, mit einem Repository, das etcd 3.4 oder neuer hat</translation>
    </message>
    <message>
        <source>%1 on %2 holds the data of an etcd that Howdah did not set up there</source>
        <translation>%1 auf %2 enthält die Daten eines etcd, das Howdah dort nicht eingerichtet hat</translation>
    </message>
    <message>
        <source>was etcd.own_service changed? Set it back. Else, if no cluster needs it any more, move it aside: mv %1 %1.old</source>
        <translation>wurde etcd.own_service geändert? Dann setzen Sie es zurück. Sonst legen Sie das Verzeichnis beiseite, wenn kein Cluster es mehr braucht: mv %1 %1.old</translation>
    </message>
    <message>
        <source>if no cluster needs it any more, move it aside: mv %1 %1.old</source>
        <translation>legen Sie das Verzeichnis beiseite, wenn kein Cluster es mehr braucht: mv %1 %1.old</translation>
    </message>
    <message>
        <source>etcd on %1 cannot listen on %2: it takes addresses, no names</source>
        <translation>etcd auf %1 kann nicht an %2 lauschen: Es nimmt Adressen, keine Namen</translation>
    </message>
    <message>
        <source>set cluster_address of %1 to its address</source>
        <translation>setzen Sie cluster_address von %1 auf die Adresse des Hosts</translation>
    </message>
    <message>
        <source>set cluster_address of %1 to its address (it has %2)</source>
        <translation>setzen Sie cluster_address von %1 auf die Adresse des Hosts (er hat %2)</translation>
    </message>
    <message>
        <source>Configure and start etcd</source>
        <translation>etcd einrichten und starten</translation>
    </message>
    <message>
        <source>Wait for etcd&apos;s quorum</source>
        <translation>Auf das Quorum von etcd warten</translation>
    </message>
    <message>
        <source>Wait until etcd on %1 serves with its quorum</source>
        <translation>Warten, bis etcd auf %1 mit Quorum arbeitet</translation>
    </message>
    <message>
        <source>Take voters off etcd&apos;s list</source>
        <translation>Voter aus der Liste von etcd nehmen</translation>
    </message>
    <message>
        <source>Take %1 off the list of etcd&apos;s members</source>
        <translation>%1 aus der Mitgliederliste von etcd nehmen</translation>
    </message>
    <message>
        <source>Give the new voter its vote</source>
        <translation>Dem neuen Voter seine Stimme geben</translation>
    </message>
    <message>
        <source>Give %1 its vote in etcd, as soon as it has caught up</source>
        <translation>%1 seine Stimme in etcd geben, sobald es aufgeholt hat</translation>
    </message>
    <message>
        <source>Add a voter to etcd</source>
        <translation>Einen Voter in etcd aufnehmen</translation>
    </message>
    <message>
        <source>List %1 among etcd&apos;s members, without a vote</source>
        <translation>%1 ohne Stimme in die Mitgliederliste von etcd aufnehmen</translation>
    </message>
    <message>
        <source>Stop etcd</source>
        <translation>etcd anhalten</translation>
    </message>
    <message>
        <source>the project has no voter here</source>
        <translation>das Projekt hat hier keine Stimme in etcd</translation>
    </message>
    <message>
        <source>%1 would join etcd anew, and %2, where its data belong, is not mounted there</source>
        <translation>%1 würde etcd neu beitreten, und %2, wohin seine Daten gehören, ist dort nicht eingehängt</translation>
    </message>
    <message>
        <source>mount it: its data may be on it; or take it out of /etc/fstab</source>
        <translation>hängen Sie es ein, denn die Daten liegen vielleicht darauf; oder nehmen Sie es aus /etc/fstab</translation>
    </message>
    <message>
        <source>etcd on %1 serves, and is no member of the one on %2</source>
        <translation>etcd auf %1 arbeitet, ist aber kein Mitglied des etcd auf %2</translation>
    </message>
    <message>
        <source>find out which of them the cluster uses, and stop the other one</source>
        <translation>finden Sie heraus, welches von beiden der Cluster nutzt, und halten Sie das andere an</translation>
    </message>
    <message>
        <source>%1 of %2 voters of etcd would be replaced at once, and it can spare %3</source>
        <translation>%1 von %2 Stimmen in etcd würden auf einmal ersetzt, entbehren kann es aber nur %3</translation>
    </message>
    <message>
        <source>replace fewer (%1 would come anew): give some their role back, deploy, and go on with the next</source>
        <translation>ersetzen Sie weniger auf einmal (neu kämen: %1): Geben Sie einigen ihre Rolle zurück, rollen Sie aus, und fahren Sie mit den nächsten fort</translation>
    </message>
    <message>
        <source>Join the etcd that runs</source>
        <translation>Dem laufenden etcd beitreten</translation>
    </message>
    <message>
        <source>Open the firewall for the cluster</source>
        <translation>Firewall für den Cluster öffnen</translation>
    </message>
    <message>
        <source>Configure and start HAProxy</source>
        <translation>HAProxy einrichten und starten</translation>
    </message>
    <message>
        <source>%1 on %2 serves something that Howdah did not set up</source>
        <translation>%1 auf %2 dient etwas, das Howdah nicht eingerichtet hat</translation>
    </message>
    <message>
        <source>give the role haproxy to another host, or move that file aside</source>
        <translation>geben Sie die Rolle haproxy einem anderen Host, oder legen Sie diese Datei beiseite</translation>
    </message>
    <message>
        <source>Let HAProxy use the cluster&apos;s ports (SELinux stays on)</source>
        <translation>HAProxy die Ports des Clusters erlauben (SELinux bleibt an)</translation>
    </message>
    <message>
        <source>Switch off the module postgresql, which hides the packages of other sources</source>
        <translation>Das Modul postgresql abschalten, das die Pakete anderer Quellen verdeckt</translation>
    </message>
    <message>
        <source>Switch on the repository with libraries for developers, which extensions need</source>
        <translation>Das Repository mit den Entwicklerbibliotheken einschalten, die Erweiterungen brauchen</translation>
    </message>
    <message>
        <source>Restart PostgreSQL for its new address</source>
        <translation>PostgreSQL für die neue Adresse neu starten</translation>
    </message>
    <message>
        <source>Listen at %1</source>
        <translation>Verbindungen unter %1 annehmen</translation>
    </message>
    <message>
        <source>Restart PostgreSQL for new libraries</source>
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
        <source>cluster %1 runs on %2, and its data are not in %3</source>
        <translation>der Cluster %1 läuft auf %2, seine Daten liegen aber nicht in %3</translation>
    </message>
    <message>
        <source>set postgres.data_parent to %1</source>
        <translation>setzen Sie postgres.data_parent auf %1</translation>
    </message>
    <message>
        <source>set postgres.data_parent to the directory above them; Patroni&apos;s file on %1 names it</source>
        <translation>setzen Sie postgres.data_parent auf das Verzeichnis über den Daten; Patronis Datei auf %1 nennt es</translation>
    </message>
    <message>
        <source>they are in %1, which Howdah did not make: it can watch and steer this cluster, and not deploy to it</source>
        <translation>sie liegen in %1, das Howdah nicht angelegt hat: Es kann diesen Cluster beobachten und steuern, aber nicht darauf ausrollen</translation>
    </message>
    <message>
        <source>%1, and %2</source>
        <translation>%1, und %2</translation>
    </message>
    <message>
        <source>make Patroni forget the old one: pc remove %1 on %2</source>
        <translation>lassen Sie Patroni den alten Cluster vergessen: pc remove %1 auf %2</translation>
    </message>
    <message>
        <source>remove the keys below /service/%1/ on %2 (etcdctl&apos;s del --prefix)</source>
        <translation>entfernen Sie auf %2 die Schlüssel unter /service/%1/ (del --prefix von etcdctl)</translation>
    </message>
    <message>
        <source>etcd remembers it (system identifier %1, seen from %2)</source>
        <translation>etcd kennt ihn noch (System-Identifier %1, gesehen von %2 aus)</translation>
    </message>
    <message>
        <source>the repository has its backups (seen from %1)</source>
        <translation>das Repository hat seine Backups (gesehen von %1 aus)</translation>
    </message>
    <message>
        <source>set another backup.path, so that the old backups stay</source>
        <translation>setzen Sie einen anderen backup.path, damit die alten Backups bleiben</translation>
    </message>
    <message>
        <source>bring the data back to %1 if they can be had: is a disk not mounted, or was the directory moved aside? Else set backup.start_from_backup: then the newest backup is brought back. To begin with an empty cluster instead, %2</source>
        <translation>bringen Sie die Daten nach %1 zurück, wenn es sie noch gibt: Ist eine Platte nicht eingehängt, oder wurde das Verzeichnis beiseitegelegt? Sonst setzen Sie backup.start_from_backup: Dann wird das neueste Backup zurückgeholt. Um stattdessen mit einem leeren Cluster zu beginnen, %2</translation>
    </message>
    <message>
        <source>bring the data back to %1 if they can be had: is a disk not mounted, or was the directory moved aside? To begin with an empty cluster instead, %2</source>
        <translation>bringen Sie die Daten nach %1 zurück, wenn es sie noch gibt: Ist eine Platte nicht eingehängt, oder wurde das Verzeichnis beiseitegelegt? Um stattdessen mit einem leeren Cluster zu beginnen, %2</translation>
    </message>
    <message>
        <source>no member has data of cluster %1, but %2</source>
        <translation>kein Mitglied hat Daten des Clusters %1, aber %2</translation>
    </message>
    <message>
        <source>before the newest backup can be brought back, %1</source>
        <translation>bevor das neueste Backup zurückgeholt werden kann, %1</translation>
    </message>
    <message>
        <source>takes the tag %1 (%2) away from %3</source>
        <translation>nimmt %3 das Tag %1 (%2)</translation>
    </message>
    <message>
        <source>to keep it, write it below %1 in the project: tags: {%2: %3}</source>
        <translation>soll es bleiben, schreiben Sie es im Projekt unter %1: tags: {%2: %3}</translation>
    </message>
    <message>
        <source>Wait until its etcd serves again</source>
        <translation>Warten, bis etcd dort wieder arbeitet</translation>
    </message>
    <message>
        <source>Wait until its PostgreSQL runs again</source>
        <translation>Warten, bis PostgreSQL dort wieder läuft</translation>
    </message>
    <message>
        <source>Upgrade the operating system</source>
        <translation>Betriebssystem aktualisieren</translation>
    </message>
    <message>
        <source>Reboot if the upgrade asks for it</source>
        <translation>Neu starten, falls die Aktualisierung es verlangt</translation>
    </message>
    <message>
        <source>Reboot, only if that is needed then</source>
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
        <source>etcd does not serve on %1, and the upgrade would take away one more of its %2 voters: the cluster would stand still</source>
        <translation>etcd arbeitet auf %1 nicht, und die Aktualisierung nähme ihm eine weitere seiner %2 Stimmen: Der Cluster stünde still</translation>
    </message>
    <message>
        <source>deploy with os.upgrade: false first, which starts it, then upgrade</source>
        <translation>rollen Sie zuerst mit os.upgrade: false aus, was etcd startet, und aktualisieren Sie dann</translation>
    </message>
    <message>
        <source>%1 runs on port %2 of %3, and starts with the host</source>
        <translation>%1 läuft auf %3 an Port %2 und startet mit dem Host</translation>
    </message>
    <message>
        <source>%1 runs on port %2 of %3</source>
        <translation>%1 läuft auf %3 an Port %2</translation>
    </message>
    <message>
        <source>if nobody needs it there any more, let the deployment stop it and keep it from starting again, which leaves its data: postgres: {stop_other_servers: [{host: %1, cluster: %2}]}</source>
        <translation>wenn ihn dort niemand mehr braucht, lassen Sie den Rollout diesen Server anhalten und seinen Start abschalten; seine Daten bleiben: postgres: {stop_other_servers: [{host: %1, cluster: %2}]}</translation>
    </message>
    <message>
        <source>if nobody needs it there any more, let the deployment stop it and keep it from starting again, which leaves its data: postgres: {stop_other_servers: [{host: %1, cluster: %2}]}; or set postgres.port to another one</source>
        <translation>wenn ihn dort niemand mehr braucht, lassen Sie den Rollout diesen Server anhalten und seinen Start abschalten; seine Daten bleiben: postgres: {stop_other_servers: [{host: %1, cluster: %2}]}; oder setzen Sie postgres.port auf einen anderen Port</translation>
    </message>
    <message>
        <source>Have systemd forget to start it</source>
        <translation>systemd mitteilen, dass es ihn nicht mehr starten soll</translation>
    </message>
    <message>
        <source>Stop %1; its data stay there</source>
        <translation>%1 anhalten; die Daten bleiben dort</translation>
    </message>
    <message>
        <source>something already listens on port %1 of %2</source>
        <translation>auf %2 lauscht schon etwas an Port %1</translation>
    </message>
    <message>
        <source>%1 already listens on port %2 of %3</source>
        <translation>auf %3 lauscht schon %1 an Port %2</translation>
    </message>
    <message>
        <source>stop that server and keep it from starting again (systemctl disable --now, if it is a service)</source>
        <translation>halten Sie diesen Server an und schalten Sie seinen Start ab (systemctl disable --now, wenn er ein Dienst ist)</translation>
    </message>
    <message>
        <source>stop that server and keep it from starting again (systemctl disable --now, if it is a service), or set postgres.port to another one</source>
        <translation>halten Sie diesen Server an und schalten Sie seinen Start ab (systemctl disable --now, wenn er ein Dienst ist), oder setzen Sie postgres.port auf einen anderen Port</translation>
    </message>
    <message>
        <source>Keep other servers off PostgreSQL&apos;s port</source>
        <translation>Andere Server vom Port von PostgreSQL fernhalten</translation>
    </message>
    <message>
        <source>howdahctl update does that, one host after another: run it every month</source>
        <translation>das übernimmt howdahctl update, Host für Host: Führen Sie es jeden Monat aus</translation>
    </message>
    <message>
        <source>keeps needrestart from restarting the cluster&apos;s services</source>
        <translation>hindert needrestart daran, die Dienste des Clusters neu zu starten</translation>
    </message>
    <message>
        <source>keeps unattended-upgrades from updating the cluster&apos;s packages</source>
        <translation>hindert unattended-upgrades daran, die Pakete des Clusters zu aktualisieren</translation>
    </message>
    <message>
        <source>keeps dnf-automatic from updating the cluster&apos;s packages</source>
        <translation>hindert dnf-automatic daran, die Pakete des Clusters zu aktualisieren</translation>
    </message>
    <message>
        <source>Take back what ALTER SYSTEM has set</source>
        <translation>Zurücknehmen, was ALTER SYSTEM gesetzt hat</translation>
    </message>
    <message>
        <source>Reset %1, which is %2 on %3 alone; the cluster has %4</source>
        <translation>%1 zurücksetzen, das nur auf %3 den Wert %2 hat; im Cluster gilt %4</translation>
    </message>
    <message>
        <source>Let the vendor&apos;s %1 be found in /usr/bin</source>
        <translation>%1 des Anbieters in /usr/bin auffindbar machen</translation>
    </message>
    <message>
        <source>Install packages</source>
        <translation>Pakete installieren</translation>
    </message>
    <message>
        <source>the password of the role %1 has letters beyond ASCII, which Patroni cannot set</source>
        <translation>das Passwort der Rolle %1 enthält Zeichen außerhalb von ASCII, die Patroni nicht setzen kann</translation>
    </message>
    <message>
        <source>write another one for &quot;%1&quot; into the secrets, or take it out, and one is made</source>
        <translation>schreiben Sie für „%1“ ein anderes in die Geheimnisse, oder entfernen Sie es, dann wird eines erzeugt</translation>
    </message>
    <message>
        <source>Set the passwords of roles</source>
        <translation>Passwörter der Rollen setzen</translation>
    </message>
    <message>
        <source>Store the password of role %1 anew; it stays the same</source>
        <translation>Passwort der Rolle %1 neu speichern; es bleibt dasselbe</translation>
    </message>
    <message>
        <source>Give role %1 the password that the secrets have for it</source>
        <translation>Der Rolle %1 das Passwort geben, das in den Geheimnissen steht</translation>
    </message>
    <message>
        <source>%1 on %2 already holds a PostgreSQL %3 cluster (system identifier %4, last checkpoint %5) that Howdah did not make</source>
        <translation>%1 auf %2 enthält schon einen Cluster von PostgreSQL %3 (System-Identifier %4, letzter Checkpoint %5), den Howdah nicht angelegt hat</translation>
    </message>
    <message>
        <source>move it aside (mv %1 %1.old), or choose another postgres.data_parent or cluster name</source>
        <translation>legen Sie das Verzeichnis beiseite (mv %1 %1.old), oder wählen Sie ein anderes postgres.data_parent oder einen anderen Clusternamen</translation>
    </message>
    <message>
        <source>%1 on %2 is not empty and holds no complete PostgreSQL cluster</source>
        <translation>%1 auf %2 ist nicht leer und enthält keinen vollständigen PostgreSQL-Cluster</translation>
    </message>
    <message>
        <source>look at it and move it aside: mv %1 %1.old</source>
        <translation>sehen Sie sich das Verzeichnis an und legen Sie es beiseite: mv %1 %1.old</translation>
    </message>
    <message>
        <source>%1 on %2 is of PostgreSQL %3, and the project wants %4</source>
        <translation>%1 auf %2 gehört zu PostgreSQL %3, das Projekt verlangt aber %4</translation>
    </message>
    <message>
        <source>set postgres.version to %1; an upgrade is a task of its own</source>
        <translation>setzen Sie postgres.version auf %1; ein Upgrade ist eine eigene Aufgabe</translation>
    </message>
    <message>
        <source>%1 and %2 hold different clusters: system identifiers %3 and %4</source>
        <translation>%1 und %2 enthalten verschiedene Cluster: System-Identifier %3 und %4</translation>
    </message>
    <message>
        <source>decide which one is right, and move the other&apos;s %1 aside</source>
        <translation>entscheiden Sie, welcher der richtige ist, und legen Sie beim anderen %1 beiseite</translation>
    </message>
    <message>
        <source>lets PostgreSQL on %1 listen at %2, from its next restart on</source>
        <translation>lässt PostgreSQL auf %1 ab dem nächsten Neustart an %2 lauschen</translation>
    </message>
    <message>
        <source>then restart the members, one after the other: in Monitor, or howdahctl restart --role any PROJECT</source>
        <translation>starten Sie danach die Mitglieder nacheinander neu: in Monitor oder mit howdahctl restart --role any PROJEKT</translation>
    </message>
    <message>
        <source>lets the members alone change the cluster through Patroni&apos;s REST API of %1; everybody may read there as before</source>
        <translation>erlaubt nur noch den Mitgliedern, den Cluster über Patronis REST-API auf %1 zu ändern; lesen darf dort weiterhin jeder</translation>
    </message>
    <message>
        <source>what switches over or restarts from elsewhere has to do so on a member, or with howdahctl</source>
        <translation>was von anderswo Switchover oder Neustarts auslöst, muss das auf einem Mitglied oder mit howdahctl tun</translation>
    </message>
    <message>
        <source>sets failover_priority of %1, which Patroni %2 does not know</source>
        <translation>setzt für %1 failover_priority, das Patroni %2 nicht kennt</translation>
    </message>
    <message>
        <source>it takes Patroni 3.2; until then only nofailover decides who may lead</source>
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
        <source>Wait until PostgreSQL is initialized and leads</source>
        <translation>Warten, bis PostgreSQL initialisiert ist und führt</translation>
    </message>
    <message>
        <source>Wait until PostgreSQL runs and somebody leads</source>
        <translation>Warten, bis PostgreSQL läuft und jemand führt</translation>
    </message>
    <message>
        <source>Wait until PostgreSQL runs</source>
        <translation>Warten, bis PostgreSQL läuft</translation>
    </message>
    <message>
        <source>Lay down Patroni&apos;s configuration</source>
        <translation>Konfiguration von Patroni ablegen</translation>
    </message>
    <message>
        <source>Create %1, which Patroni fills</source>
        <translation>%1 anlegen, das Patroni füllt</translation>
    </message>
    <message>
        <source>%1 on %2 is of another server&apos;s backups: %3</source>
        <translation>%1 auf %2 gehört zu den Backups eines anderen Servers: %3</translation>
    </message>
    <message>
        <source>take another host, or, if no server needs it any more, move it aside: it may hold the only copy of their passphrase</source>
        <translation>nehmen Sie einen anderen Host, oder legen Sie die Datei beiseite, wenn kein Server sie mehr braucht: Sie enthält vielleicht die einzige Kopie der Passphrase dieser Backups</translation>
    </message>
    <message>
        <source>Create the backup stanza</source>
        <translation>Die Stanza für Backups anlegen</translation>
    </message>
    <message>
        <source>Check archiving</source>
        <translation>Archivierung prüfen</translation>
    </message>
    <message>
        <source>%1 leads, and does not see the backups that other members have in %2</source>
        <translation>%1 führt, sieht aber die Backups nicht, die andere Mitglieder in %2 haben</translation>
    </message>
    <message>
        <source>mount the shared directory there on %1: a second repository would split the cluster&apos;s backups</source>
        <translation>hängen Sie das gemeinsame Verzeichnis auf %1 dort ein: Ein zweites Repository würde die Backups des Clusters aufspalten</translation>
    </message>
    <message>
        <source>Create stanza %1 in the repository</source>
        <translation>Stanza %1 im Repository anlegen</translation>
    </message>
    <message>
        <source>%1 (adds backup.info where that was cut off)</source>
        <translation>%1 (ergänzt backup.info, wo das abgebrochen wurde)</translation>
    </message>
    <message>
        <source>Archive one WAL segment to prove it</source>
        <translation>Zur Probe ein WAL-Segment archivieren</translation>
    </message>
    <message>
        <source>Make the first full backup</source>
        <translation>Erstes volles Backup anlegen</translation>
    </message>
    <message>
        <source>Schedule backups</source>
        <translation>Backups planen</translation>
    </message>
    <message>
        <source>the project has no such schedule</source>
        <translation>das Projekt hat keinen solchen Zeitplan</translation>
    </message>
    <message>
        <source>Schedule no backups</source>
        <translation>Keine Backups planen</translation>
    </message>
    <message>
        <source>the project has no backups</source>
        <translation>das Projekt hat keine Backups</translation>
    </message>
    <message>
        <source>Let nobody in with a certificate that was replaced</source>
        <translation>Niemanden mehr mit ersetztem Zertifikat einlassen</translation>
    </message>
    <message>
        <source>%1 has another secret &quot;%2&quot; than this project&apos;s secrets</source>
        <translation>auf %1 lautet das Geheimnis „%2“ anders als in den Geheimnissen dieses Projekts</translation>
    </message>
    <message>
        <source>put the passphrase of before back among the secrets: what is in the repository can be read with it alone. For another one, set another backup.path, too</source>
        <translation>tragen Sie die frühere Passphrase wieder in die Geheimnisse ein: Nur mit ihr ist lesbar, was im Repository liegt. Für eine andere setzen Sie auch einen anderen backup.path</translation>
    </message>
    <message>
        <source>none of this project&apos;s secrets is one of the running cluster %1</source>
        <translation>keines der Geheimnisse dieses Projekts gehört zum laufenden Cluster %1</translation>
    </message>
    <message>
        <source>deploy with the secrets that it was made with (--secrets FILE, or the keychain of that desktop). To change them all, leave the password of Patroni&apos;s REST API (%1) for a second deployment</source>
        <translation>rollen Sie mit den Geheimnissen aus, mit denen er angelegt wurde (--secrets DATEI, oder der Schlüsselbund jenes Desktops). Wollen Sie alle ändern, heben Sie das Passwort von Patronis REST-API (%1) für einen zweiten Rollout auf</translation>
    </message>
    <message>
        <source>%1 is a running member of cluster %2, and the project does not have it as one</source>
        <translation>%1 ist ein laufendes Mitglied des Clusters %2, im Projekt aber nicht</translation>
    </message>
    <message>
        <source>put it back into the project; or end it first: switch over if it leads, then on %1 `systemctl disable --now %2`, and deploy again half a minute later</source>
        <translation>nehmen Sie es wieder ins Projekt auf; oder beenden Sie es zuerst: Switchover, falls es führt, dann auf %1 `systemctl disable --now %2`, und eine halbe Minute später erneut ausrollen</translation>
    </message>
    <message>
        <source>PostgreSQL on %1 listens on port %2, and the project wants %3</source>
        <translation>PostgreSQL auf %1 lauscht an Port %2, das Projekt verlangt aber %3</translation>
    </message>
    <message>
        <source>set postgres.port to %1: a running cluster keeps its port</source>
        <translation>setzen Sie postgres.port auf %1: Ein laufender Cluster behält seinen Port</translation>
    </message>
    <message>
        <source>cluster %1 uses the etcd on %2, and the project has none of these voters</source>
        <translation>der Cluster %1 nutzt das etcd auf %2, und das Projekt hat keine dieser Stimmen</translation>
    </message>
    <message>
        <source>keep one of them at first, and deploy: the voters that come learn from it what etcd knows. Then replace that one, too</source>
        <translation>behalten Sie zunächst eine davon und rollen Sie aus: Von ihr lernen die neuen Stimmen, was etcd weiß. Ersetzen Sie danach auch diese</translation>
    </message>
    <message>
        <source>the repository holds the backups of another cluster %1 (system identifier %2; this one has %3)</source>
        <translation>das Repository enthält die Backups eines anderen Clusters %1 (System-Identifier %2; dieser hat %3)</translation>
    </message>
    <message>
        <source>set another backup.path, or another bucket: each cluster needs a place of its own</source>
        <translation>setzen Sie einen anderen backup.path oder ein anderes Bucket: Jeder Cluster braucht seinen eigenen Platz</translation>
    </message>
    <message>
        <source>the repository of %1 is not encrypted, and the project wants it to be</source>
        <translation>das Repository von %1 ist nicht verschlüsselt, das Projekt verlangt es aber verschlüsselt</translation>
    </message>
    <message>
        <source>the repository of %1 is encrypted, and the project wants it not to be</source>
        <translation>das Repository von %1 ist verschlüsselt, das Projekt verlangt es aber unverschlüsselt</translation>
    </message>
    <message>
        <source>set backup.encrypt back, or another backup.path, where new backups begin</source>
        <translation>setzen Sie backup.encrypt zurück, oder setzen Sie einen anderen backup.path, in dem neue Backups beginnen</translation>
    </message>
    <message>
        <source>Patroni runs on %1, or starts with it, and would make an empty cluster before the data are back</source>
        <translation>Patroni läuft auf %1 oder startet mit dem Host, und würde einen leeren Cluster anlegen, bevor die Daten zurück sind</translation>
    </message>
    <message>
        <source>on %1: systemctl disable --now %2</source>
        <translation>auf %1: systemctl disable --now %2</translation>
    </message>
    <message>
        <source>Make sure that the repository has no backups of an earlier cluster %1</source>
        <translation>Sicherstellen, dass das Repository keine Backups eines früheren Clusters %1 enthält</translation>
    </message>
    <message>
        <source>Bring back the newest backup</source>
        <translation>Das neueste Backup zurückholen</translation>
    </message>
    <message>
        <source>Restore the newest backup of %1, and the log after it</source>
        <translation>Das neueste Backup von %1 und das WAL danach wiederherstellen</translation>
    </message>
    <message>
        <source>%1 on %2</source>
        <translation>%1 auf %2</translation>
    </message>
    <message>
        <source>if %1 shall do without these data, stop their server and move them aside</source>
        <translation>soll %1 ohne diese Daten auskommen, halten Sie deren Server an und legen Sie sie beiseite</translation>
    </message>
    <message>
        <source>%1 holds data, and so does %2</source>
        <translation>%1 enthält Daten, und %2 ebenfalls</translation>
    </message>
    <message>
        <source>%1 is of PostgreSQL %2, and the project wants %3</source>
        <translation>%1 gehört zu PostgreSQL %2, das Projekt verlangt aber %3</translation>
    </message>
    <message>
        <source>set postgres.version to %1</source>
        <translation>setzen Sie postgres.version auf %1</translation>
    </message>
    <message>
        <source>%1 lacks %2, whose installation may update and restart the server</source>
        <translation>auf %1 fehlt %2; die Installation könnte den Server aktualisieren und neu starten</translation>
    </message>
    <message>
        <source>install that yourself, in the version of the server that runs</source>
        <translation>installieren Sie das selbst, in der Version des laufenden Servers</translation>
    </message>
    <message>
        <source>%1 is no copy of the data of %2: system identifiers %3 and %4</source>
        <translation>%1 ist keine Kopie der Daten von %2: System-Identifier %3 und %4</translation>
    </message>
    <message>
        <source>%1 takes writes, and is not the only one that does or did</source>
        <translation>%1 nimmt Schreibzugriffe an und ist nicht der einzige Server, der das tut oder tat</translation>
    </message>
    <message>
        <source>if howdahctl give-back was cut, give it again. Else decide which data are right; %1</source>
        <translation>wurde howdahctl give-back unterbrochen, führen Sie es erneut aus. Sonst entscheiden Sie, welche Daten die richtigen sind; %1</translation>
    </message>
    <message>
        <source>no server answers for %1, at port %2</source>
        <translation>für %1 antwortet an Port %2 kein Server</translation>
    </message>
    <message>
        <source>on %1: %2, which starts it as before</source>
        <translation>auf %1: %2; das startet ihn wie früher</translation>
    </message>
    <message>
        <source>start it as before, and set postgres.port to its port</source>
        <translation>starten Sie ihn wie früher, und setzen Sie postgres.port auf seinen Port</translation>
    </message>
    <message>
        <source>the Patroni that %1 has already uses the unit or the file of cluster %2</source>
        <translation>das vorhandene Patroni auf %1 nutzt die Unit oder die Datei des Clusters %2</translation>
    </message>
    <message>
        <source>give the cluster another name</source>
        <translation>geben Sie dem Cluster einen anderen Namen</translation>
    </message>
    <message>
        <source>the Patroni that %1 has already answers at port %2</source>
        <translation>das vorhandene Patroni auf %1 antwortet an Port %2</translation>
    </message>
    <message>
        <source>set patroni.rest_port to a free one</source>
        <translation>setzen Sie patroni.rest_port auf einen freien Port</translation>
    </message>
    <message>
        <source>the role %1, which Patroni logs in as, is there with a password that the secrets do not have</source>
        <translation>die Rolle %1, mit der sich Patroni anmeldet, gibt es schon, mit einem Passwort, das nicht in den Geheimnissen steht</translation>
    </message>
    <message>
        <source>deploy with &quot;howdahctl rotate PROJECT --typed %1&quot; and type it; or rename that role</source>
        <translation>rollen Sie mit „howdahctl rotate PROJEKT --typed %1“ aus und tippen Sie es ein; oder benennen Sie diese Rolle um</translation>
    </message>
    <message>
        <source>the cluster cannot begin both with a backup and with the data of %1</source>
        <translation>der Cluster kann nicht zugleich mit einem Backup und mit den Daten von %1 beginnen</translation>
    </message>
    <message>
        <source>take backup.start_from_backup out</source>
        <translation>entfernen Sie backup.start_from_backup</translation>
    </message>
    <message>
        <source>os.upgrade would restart the server of %1 before anybody could take its place</source>
        <translation>os.upgrade würde den Server auf %1 neu starten, bevor jemand seinen Platz einnehmen könnte</translation>
    </message>
    <message>
        <source>leave it out, and afterwards: howdahctl update --system</source>
        <translation>lassen Sie es weg, und danach: howdahctl update --system</translation>
    </message>
    <message>
        <source>%1 is the primary, and with nofailover it would not lead</source>
        <translation>%1 ist der Primary, würde mit nofailover aber nicht führen</translation>
    </message>
    <message>
        <source>set that tag after the take-over</source>
        <translation>setzen Sie dieses Tag nach der Übernahme</translation>
    </message>
    <message>
        <source>%1 archives with a library, beside which pgBackRest cannot</source>
        <translation>%1 archiviert mit einer Bibliothek, neben der pgBackRest nicht archivieren kann</translation>
    </message>
    <message>
        <source>reset archive_library, or leave the section backup out</source>
        <translation>setzen Sie archive_library zurück, oder lassen Sie den Abschnitt backup weg</translation>
    </message>
    <message>
        <source>etcd on %1 knows another cluster %2</source>
        <translation>etcd auf %1 kennt einen anderen Cluster %2</translation>
    </message>
    <message>
        <source>give this one another name</source>
        <translation>geben Sie diesem einen anderen Namen</translation>
    </message>
    <message>
        <source>no host has the data of a primary where its line &quot;adopt&quot; says, and the cluster would be an empty one</source>
        <translation>kein Host hat dort, wohin seine Zeile „adopt“ zeigt, die Daten eines Primary; der Cluster wäre leer</translation>
    </message>
    <message>
        <source>is a disk not mounted, or the primary&apos;s host missing? howdahctl adopt --check HOST… says what is there</source>
        <translation>ist eine Platte nicht eingehängt, oder fehlt der Host des Primary? howdahctl adopt --check HOST… sagt, was vorhanden ist</translation>
    </message>
    <message>
        <source>Create role %1, unless it is there</source>
        <translation>Rolle %1 anlegen, falls es sie nicht gibt</translation>
    </message>
    <message>
        <source>ends the archive that %1 writes now: backups of before cannot be rolled forward past the take-over</source>
        <translation>beendet das Archiv, das %1 jetzt schreibt: Frühere Backups lassen sich nicht über die Übernahme hinaus nachfahren</translation>
    </message>
    <message>
        <source>to keep that archive, leave the section backup out of the project</source>
        <translation>soll dieses Archiv bleiben, lassen Sie den Abschnitt backup im Projekt weg</translation>
    </message>
    <message>
        <source>Take over PostgreSQL</source>
        <translation>PostgreSQL übernehmen</translation>
    </message>
    <message>
        <source>Stop the server of %1, rename that to %2, and start it under Patroni</source>
        <translation>Den Server von %1 anhalten, das Verzeichnis in %2 umbenennen und ihn unter Patroni starten</translation>
    </message>
    <message>
        <source>ends every session on %1, for some seconds</source>
        <translation>beendet alle Sitzungen auf %1, für einige Sekunden</translation>
    </message>
    <message>
        <source>the way back, at any step: howdahctl give-back PROJECT</source>
        <translation>der Weg zurück, nach jedem Schritt: howdahctl give-back PROJEKT</translation>
    </message>
    <message>
        <source>Look at the server that is there</source>
        <translation>Den vorhandenen Server prüfen</translation>
    </message>
    <message>
        <source>Make sure that %1 can be taken over</source>
        <translation>Sicherstellen, dass %1 übernommen werden kann</translation>
    </message>
    <message>
        <source>Note that %1 has yet to read its settings</source>
        <translation>Vermerken, dass %1 seine Einstellungen noch lesen muss</translation>
    </message>
    <message>
        <source>Note that %1 has yet to start with its new program</source>
        <translation>Vermerken, dass %1 noch mit seinem neuen Programm starten muss</translation>
    </message>
    <message>
        <source>Note that %1 has read its settings</source>
        <translation>Vermerken, dass %1 seine Einstellungen gelesen hat</translation>
    </message>
    <message>
        <source>Note that %1 runs its new program</source>
        <translation>Vermerken, dass %1 mit seinem neuen Programm läuft</translation>
    </message>
    <message>
        <source>the passphrase of the backups cannot be changed</source>
        <translation>die Passphrase der Backups lässt sich nicht ändern</translation>
    </message>
    <message>
        <source>what is in the repository can only be read with it. Set another backup.path, where new backups begin, and write a new passphrase into the secrets</source>
        <translation>nur mit ihr ist lesbar, was im Repository liegt. Setzen Sie einen anderen backup.path, in dem neue Backups beginnen, und schreiben Sie eine neue Passphrase in die Geheimnisse</translation>
    </message>
    <message>
        <source>cluster %1 has no secret called &quot;%2&quot;</source>
        <translation>der Cluster %1 hat kein Geheimnis namens „%2“</translation>
    </message>
    <message>
        <source>it has %1</source>
        <translation>er hat: %1</translation>
    </message>
    <message>
        <source>did you mean &quot;%1&quot;?</source>
        <translation>meinten Sie „%1“?</translation>
    </message>
    <message>
        <source>Make sure that etcd can spare this voter</source>
        <translation>Sicherstellen, dass etcd diese Stimme entbehren kann</translation>
    </message>
    <message>
        <source>Make sure that the cluster can spare this member</source>
        <translation>Sicherstellen, dass der Cluster dieses Mitglied entbehren kann</translation>
    </message>
    <message>
        <source>Hand over leadership: writers are interrupted for some seconds</source>
        <translation>Die Führung abgeben: Schreibzugriffe sind für einige Sekunden unterbrochen</translation>
    </message>
    <message>
        <source>Hand over leadership, should it have come here by then</source>
        <translation>Die Führung abgeben, falls sie bis dahin hier liegt</translation>
    </message>
    <message>
        <source>(cut off)</source>
        <translation>(abgebrochen)</translation>
    </message>
    <message>
        <source>all packages of the system (%1)</source>
        <translation>alle Pakete des Systems (%1)</translation>
    </message>
    <message>
        <source>Update %1</source>
        <translation>Aktualisieren: %1</translation>
    </message>
    <message>
        <source>choose an hour at which that can be borne</source>
        <translation>wählen Sie eine Uhrzeit, zu der das tragbar ist</translation>
    </message>
    <message>
        <source>leaves clients without a load balancer while %1 boots</source>
        <translation>lässt die Clients ohne Load-Balancer, während %1 hochfährt</translation>
    </message>
    <message>
        <source>Restart etcd, and wait until it serves again</source>
        <translation>etcd neu starten und warten, bis es wieder arbeitet</translation>
    </message>
    <message>
        <source>Restart Patroni and PostgreSQL, and wait until it has caught up</source>
        <translation>Patroni und PostgreSQL neu starten und warten, bis das Mitglied aufgeholt hat</translation>
    </message>
    <message>
        <source>leaves clients without a server while %1 restarts</source>
        <translation>lässt die Clients ohne Server, während %1 neu startet</translation>
    </message>
    <message>
        <source>Have HAProxy begin anew</source>
        <translation>HAProxy neu beginnen lassen</translation>
    </message>
    <message>
        <source>Update the databases&apos; extensions</source>
        <translation>Die Erweiterungen der Datenbanken aktualisieren</translation>
    </message>
    <message>
        <source>Bring each extension of each database to the version of its package</source>
        <translation>Jede Erweiterung jeder Datenbank auf die Version ihres Pakets bringen</translation>
    </message>
    <message>
        <source>Ask the package sources</source>
        <translation>Die Paketquellen fragen</translation>
    </message>
    <message>
        <source>Refresh the lists of packages</source>
        <translation>Paketlisten auffrischen</translation>
    </message>
    <message>
        <source>Update the host</source>
        <translation>Den Host aktualisieren</translation>
    </message>
    <message>
        <source>nobody leads cluster %1</source>
        <translation>niemand führt den Cluster %1</translation>
    </message>
    <message>
        <source>howdahctl status says why; an update begins with a cluster that serves</source>
        <translation>howdahctl status nennt den Grund; eine Aktualisierung setzt einen Cluster voraus, der arbeitet</translation>
    </message>
    <message>
        <source>%1 is paused, so that nobody would take over</source>
        <translation>%1 ist pausiert, daher würde niemand übernehmen</translation>
    </message>
    <message>
        <source>howdahctl resume, then update</source>
        <translation>howdahctl resume, dann aktualisieren</translation>
    </message>
    <message>
        <source>%1 does not carry its part, and the update would take away one more host</source>
        <translation>%1 trägt seinen Teil nicht, und die Aktualisierung nähme einen weiteren Host weg</translation>
    </message>
    <message>
        <source>see howdahctl status; update when it is back</source>
        <translation>siehe howdahctl status; aktualisieren Sie, wenn der Host zurück ist</translation>
    </message>
    <message>
        <source>etcd on %1 would go from %2 to %3, and it takes one minor version at a time</source>
        <translation>etcd auf %1 ginge von %2 auf %3, es verträgt aber nur eine Nebenversion auf einmal</translation>
    </message>
    <message>
        <source>offer it the version between them first</source>
        <translation>bieten Sie ihm zuerst die Version dazwischen an</translation>
    </message>
    <message>
        <source>etcd on %1 cannot go from %2 to %3: it may have kept members that 3.6 would bring back</source>
        <translation>etcd auf %1 kann nicht von %2 auf %3 gehen: Es hat vielleicht Mitglieder behalten, die 3.6 zurückbrächte</translation>
    </message>
    <message>
        <source>update to 3.5.32 or a later 3.5 first, from your package source</source>
        <translation>aktualisieren Sie zuerst aus Ihrer Paketquelle auf 3.5.32 oder eine spätere 3.5</translation>
    </message>
    <message>
        <source>Patroni on %1 cannot go from %2 to %3 one member after another: beside each other, nobody may take over</source>
        <translation>Patroni auf %1 kann nicht Mitglied für Mitglied von %2 auf %3 gehen: Laufen beide nebeneinander, übernimmt womöglich niemand</translation>
    </message>
    <message>
        <source>offer it a version from 3.1 to 3.3 first</source>
        <translation>bieten Sie ihm zuerst eine Version von 3.1 bis 3.3 an</translation>
    </message>
    <message>
        <source>%1 would be %2 on %3 and %4 on %5, and members need the same</source>
        <translation>%1 hätte auf %3 die Version %2 und auf %5 die Version %4; die Mitglieder brauchen aber dieselbe</translation>
    </message>
    <message>
        <source>give both the same package source, or wait for the mirror that is behind; a package that is on hold has to be so on all members</source>
        <translation>geben Sie beiden dieselbe Paketquelle, oder warten Sie auf den Spiegel, der zurückliegt; ein zurückgehaltenes Paket muss auf allen Mitgliedern zurückgehalten sein</translation>
    </message>
    <message>
        <source>sets what takes effect only with a restart: %1</source>
        <translation>setzt, was erst mit einem Neustart wirkt: %1</translation>
    </message>
    <message>
        <source>systemctl stop %2; if it is there, mv %1/member %1/member.left-&lt;time&gt;</source>
        <translation>systemctl stop %2; falls vorhanden, mv %1/member %1/member.left-&lt;Zeit&gt;</translation>
    </message>
    <message>
        <source>start etcd once with ETCD_INITIAL_CLUSTER_STATE=existing</source>
        <translation>etcd einmal mit ETCD_INITIAL_CLUSTER_STATE=existing starten</translation>
    </message>
    <message>
        <source>ask Patroni&apos;s REST API until this member leads, or until it is clear that it cannot</source>
        <translation>Patronis REST-API fragen, bis dieses Mitglied führt oder feststeht, dass es das nicht kann</translation>
    </message>
    <message>
        <source>ask Patroni&apos;s REST API until this member runs and somebody leads, or until it is clear that it cannot</source>
        <translation>Patronis REST-API fragen, bis dieses Mitglied läuft und jemand führt oder feststeht, dass es das nicht kann</translation>
    </message>
    <message>
        <source>ask Patroni&apos;s REST API until this member runs, or until it is clear that it cannot</source>
        <translation>Patronis REST-API fragen, bis dieses Mitglied läuft oder feststeht, dass es das nicht kann</translation>
    </message>
    <message>
        <source>if %1 is what an interrupted initdb left and nobody ever led the cluster, once: stop Patroni, remove the keys of that try from etcd (patronictl remove), mv %1 %1.interrupted-&lt;time&gt;, start Patroni</source>
        <translation>falls %1 der Rest eines abgebrochenen initdb ist und nie jemand den Cluster geführt hat, einmal: Patroni anhalten, die Schlüssel jenes Versuchs aus etcd entfernen (patronictl remove), mv %1 %1.interrupted-&lt;Zeit&gt;, Patroni starten</translation>
    </message>
    <message>
        <source>if %1 is what an interrupted copy left and Patroni recovered as if it had led, once: stop Patroni, mv %1 %1.interrupted-&lt;time&gt;, start Patroni</source>
        <translation>falls %1 der Rest einer abgebrochenen Kopie ist, den Patroni wiederhergestellt hat, als hätte er geführt, einmal: Patroni anhalten, mv %1 %1.interrupted-&lt;Zeit&gt;, Patroni starten</translation>
    </message>
    <message>
        <source>if %1 is what an interrupted copy left, once: stop Patroni, mv %1 %1.interrupted-&lt;time&gt;, start Patroni</source>
        <translation>falls %1 der Rest einer abgebrochenen Kopie ist, einmal: Patroni anhalten, mv %1 %1.interrupted-&lt;Zeit&gt;, Patroni starten</translation>
    </message>
    <message>
        <source>while it starts, have the leader write now and then (SELECT txid_current()), which a member may wait for after pg_rewind</source>
        <translation>während es startet, den Leader ab und zu schreiben lassen (SELECT txid_current()), worauf ein Mitglied nach pg_rewind warten kann</translation>
    </message>
    <message>
        <source>etcdctl endpoint health, until it is</source>
        <translation>etcdctl endpoint health, bis es gesund ist</translation>
    </message>
    <message>
        <source>dnf config-manager --set-enabled crb (or as it is called here)</source>
        <translation>dnf config-manager --set-enabled crb (oder wie es hier heißt)</translation>
    </message>
    <message>
        <source>keep %1/*-VERSION.so in howdah-kept there, and watch: what a package removes is linked back, also at boot (/etc/tmpfiles.d/howdah-libraries.conf)</source>
        <translation>%1/*-VERSION.so dort in howdah-kept aufbewahren und überwachen: was ein Paket entfernt, wird wieder verlinkt, auch beim Start des Hosts (/etc/tmpfiles.d/howdah-libraries.conf)</translation>
    </message>
    <message>
        <source>end the watch of %1</source>
        <translation>die Überwachung von %1 beenden</translation>
    </message>
    <message>
        <source>patronictl restart %1 %2, when Patroni has read the new %3</source>
        <translation>patronictl restart %1 %2, sobald Patroni den neuen Wert von %3 gelesen hat</translation>
    </message>
    <message>
        <source>add %1 to /etc/locale.gen
locale-gen --keep-existing</source>
        <translation>%1 in /etc/locale.gen eintragen
locale-gen --keep-existing</translation>
    </message>
    <message>
        <source>if a kernel came after the host booted, /run/reboot-required is there, or dnf needs-restarting says so: systemctl reboot</source>
        <translation>falls seit dem Start des Hosts ein Kernel kam, /run/reboot-required da ist oder dnf needs-restarting es sagt: systemctl reboot</translation>
    </message>
    <message>
        <source>ln -s %1/{%2} /usr/bin/, where there is none</source>
        <translation>ln -s %1/{%2} /usr/bin/, wo es noch fehlt</translation>
    </message>
    <message>
        <source>SHOW archive_command, until it is pgBackRest&apos;s</source>
        <translation>SHOW archive_command, bis es das von pgBackRest ist</translation>
    </message>
    <message>
        <source>pgbackrest repo-ls backup/%1, which must be empty</source>
        <translation>pgbackrest repo-ls backup/%1, was leer sein muss</translation>
    </message>
    <message>
        <source>keep its settings in %1
if another Patroni runs it: pause that cluster
CHECKPOINT; stop it
mv %2 %3
write its settings to postgresql.base.conf there
systemctl enable --now %4
keep the old service from starting with the host</source>
        <translation>seine Einstellungen in %1 aufbewahren
falls ein anderes Patroni ihn betreibt: jenen Cluster pausieren
CHECKPOINT; ihn anhalten
mv %2 %3
seine Einstellungen dort in postgresql.base.conf schreiben
systemctl enable --now %4
den alten Dienst nicht mehr mit dem Host starten lassen</translation>
    </message>
    <message>
        <source>ask as howdahctl adopt --check does; changes nothing</source>
        <translation>fragen wie howdahctl adopt --check; ändert nichts</translation>
    </message>
    <message>
        <source>patronictl list, until these run: %1</source>
        <translation>patronictl list, bis diese laufen: %1</translation>
    </message>
    <message>
        <source>etcdctl endpoint health --cluster, until all are</source>
        <translation>etcdctl endpoint health --cluster, bis alle gesund sind</translation>
    </message>
    <message>
        <source>ask pg_stat_wal_receiver until it streams, less than 16 MiB behind</source>
        <translation>pg_stat_wal_receiver fragen, bis es streamt, mit weniger als 16 MiB Rückstand</translation>
    </message>
    <message>
        <source>systemctl %1 %2, unless the host has booted since</source>
        <translation>systemctl %1 %2, sofern der Host seither nicht neu gestartet ist</translation>
    </message>
    <message>
        <source>where this member leads: ALTER EXTENSION … UPDATE, in every database</source>
        <translation>falls dieses Mitglied führt: ALTER EXTENSION … UPDATE, in jeder Datenbank</translation>
    </message>
    <message>
        <source>systemctl reload %1, until its REST API shows the certificate of the file</source>
        <translation>systemctl reload %1, bis seine REST-API das Zertifikat der Datei zeigt</translation>
    </message>
    <message>
        <source>Wait until Patroni shows its certificate</source>
        <translation>Warten, bis Patroni sein Zertifikat zeigt</translation>
    </message>
    <message>
        <source>most voters have to stay where they are meanwhile: set the addresses and etcd.peer_port back, then change one host and deploy, and so on</source>
        <translation>die meisten Stimmen müssen derweil bleiben, wo sie sind: Setzen Sie die Adressen und etcd.peer_port zurück, ändern Sie dann einen Host, rollen Sie aus, und so fort</translation>
    </message>
    <message>
        <source>an etcd of fewer than three voters cannot spare one: set the address and etcd.peer_port back, give three hosts the role etcd and deploy; then change the address, and deploy again</source>
        <translation>ein etcd mit weniger als drei Stimmen kann keine entbehren: Setzen Sie die Adresse und etcd.peer_port zurück, geben Sie drei Hosts die Rolle etcd und rollen Sie aus; ändern Sie dann die Adresse, und rollen Sie erneut aus</translation>
    </message>
    <message>
        <source>the packages in %1, named by packages.folder, are larger than the limit of %2</source>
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
        <source>Label %1 for PostgreSQL, unless it has an SELinux label</source>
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
        <source>run &quot;mv --backup=numbered %1 %2&quot; on that host: pgBackRest also reads the file there, and Howdah keeps the original when it replaces it</source>
        <translation>führen Sie auf diesem Host „mv --backup=numbered %1 %2“ aus: pgBackRest liest die Datei auch dort, und Howdah bewahrt das Original auf, wenn es sie ersetzt</translation>
    </message>
    <message>
        <source>pgBackRest on %1 would merge the files in %2 into Howdah&apos;s %3</source>
        <translation>pgBackRest auf %1 würde die Dateien in %2 mit Howdahs %3 zusammenführen</translation>
    </message>
    <message>
        <source>move their settings into %1, whose original Howdah keeps, and rename the directory</source>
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
        <source>Store the primary&apos;s settings and pg_ident.conf, which replace those of %1</source>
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
        <source>Wait until HAProxy listens</source>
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
        <source>patroni.watchdog is required, but %1 is a container without %2, so it could not be the leader</source>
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
        <source>to move them with the leader, add them to postgres.slots and deploy first</source>
        <translation>damit sie dem Leader folgen, tragen Sie sie in postgres.slots ein und rollen Sie zuerst aus</translation>
    </message>
    <message>
        <source>Wait until it runs as a replica</source>
        <translation>Warten, bis es als Replika läuft</translation>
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
        <source>Another PostgreSQL server is stopped on %1</source>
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
</context>
<context>
    <name>howdah::Platform</name>
    <message>
        <source>%1 does not have the key of the PostgreSQL project&apos;s packages</source>
        <translation>%1 hat den Schlüssel für die Pakete des PostgreSQL-Projekts nicht</translation>
    </message>
    <message>
        <source>set packages.source to custom, with that repository and its key; or take a newer release</source>
        <translation>setzen Sie packages.source auf custom, mit diesem Repository und seinem Schlüssel; oder nehmen Sie ein neueres Release</translation>
    </message>
    <message>
        <source>%1 has no PostgreSQL %2 in its own packages; it has %3</source>
        <translation>%1 hat in seinen eigenen Paketen kein PostgreSQL %2, sondern %3</translation>
    </message>
    <message>
        <source>leave postgres.version out, or set packages.source to pgdg</source>
        <translation>lassen Sie postgres.version weg, oder setzen Sie packages.source auf pgdg</translation>
    </message>
    <message>
        <source>%1 has no TimescaleDB in its own packages</source>
        <translation>%1 hat in seinen eigenen Paketen kein TimescaleDB</translation>
    </message>
    <message>
        <source>use Debian 13, or packages.source: custom with a repository that carries it, or take timescaledb out of postgres.extensions</source>
        <translation>nehmen Sie Debian 13, oder packages.source: custom mit einem Repository, das es führt, oder entfernen Sie timescaledb aus postgres.extensions</translation>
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
        <source>supported are %1</source>
        <translation>unterstützt werden %1</translation>
    </message>
</context>
<context>
    <name>howdah::Preflight</name>
    <message>
        <source>the host does not tell on which filesystem %1 lies</source>
        <translation>der Host sagt nicht, auf welchem Dateisystem %1 liegt</translation>
    </message>
    <message>
        <source>%1 lies on %2, which is mounted read-only</source>
        <translation>%1 liegt auf %2, das schreibgeschützt eingehängt ist</translation>
    </message>
    <message>
        <source>mount it read-write for every PostgreSQL host</source>
        <translation>hängen Sie es für jeden PostgreSQL-Host beschreibbar ein</translation>
    </message>
    <message>
        <source>%1 lies on the host&apos;s own %2 (%3): a backup made here is not seen by the other members, and dies with the host</source>
        <translation>%1 liegt auf der eigenen Platte %2 des Hosts (%3): die anderen Mitglieder sehen ein Backup von hier nicht, und es geht mit dem Host verloren</translation>
    </message>
    <message>
        <source>mount the same network filesystem there on every PostgreSQL host, or use S3</source>
        <translation>hängen Sie dort auf jedem PostgreSQL-Host dasselbe Netzwerk-Dateisystem ein, oder nehmen Sie S3</translation>
    </message>
    <message>
        <source>%1 will be made on %2 (%3)</source>
        <translation>%1 wird auf %2 angelegt (%3)</translation>
    </message>
    <message>
        <source>%1 is there, on %2 (%3)</source>
        <translation>%1 ist vorhanden, auf %2 (%3)</translation>
    </message>
    <message>
        <source>bucket %1 is not served at %2%3</source>
        <translation>der Bucket %1 liegt nicht unter %2%3</translation>
    </message>
    <message>
        <source>, but at %1</source>
        <translation>, sondern unter %1</translation>
    </message>
    <message>
        <source>set backup.s3.endpoint and backup.s3.region to those of the bucket</source>
        <translation>setzen Sie backup.s3.endpoint und backup.s3.region auf die Werte des Buckets</translation>
    </message>
    <message>
        <source>bucket %1 is in region %2, not in %3</source>
        <translation>der Bucket %1 liegt in der Region %2, nicht in %3</translation>
    </message>
    <message>
        <source>set backup.s3.region to %1%2</source>
        <translation>setzen Sie backup.s3.region auf %1%2</translation>
    </message>
    <message>
        <source>, and the endpoint to that of this region</source>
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
        <source>the clock of %1 is too far from the S3 server&apos;s%2</source>
        <translation>die Uhr von %1 weicht zu weit von der des S3-Servers ab%2</translation>
    </message>
    <message>
        <source>set the clock, and let a time service keep it (os.time_sync)</source>
        <translation>stellen Sie die Uhr, und lassen Sie sie von einem Zeitdienst abgleichen (os.time_sync)</translation>
    </message>
    <message>
        <source>the S3 server does not know the access key</source>
        <translation>der S3-Server kennt den Access Key nicht</translation>
    </message>
    <message>
        <source>correct backup/s3-key in the secret store; was the key deleted, or is it of another provider?</source>
        <translation>berichtigen Sie backup/s3-key bei den Geheimnissen; wurde der Schlüssel gelöscht, oder gehört er zu einem anderen Anbieter?</translation>
    </message>
    <message>
        <source>the secret key is not the one of the access key</source>
        <translation>der Secret Key passt nicht zum Access Key</translation>
    </message>
    <message>
        <source>correct backup/s3-key-secret in the secret store</source>
        <translation>berichtigen Sie backup/s3-key-secret bei den Geheimnissen</translation>
    </message>
    <message>
        <source>the keys are temporary ones (%1)</source>
        <translation>die Schlüssel gelten nur vorübergehend (%1)</translation>
    </message>
    <message>
        <source>backups need keys that last, or backup.s3.credentials: instance-role</source>
        <translation>Backups brauchen dauerhafte Schlüssel, oder backup.s3.credentials: instance-role</translation>
    </message>
    <message>
        <source>there is no bucket %1 at %2</source>
        <translation>unter %2 gibt es keinen Bucket %1</translation>
    </message>
    <message>
        <source>create it (Howdah does not), or correct backup.s3.bucket; with an own S3 server, is uri_style: path meant?</source>
        <translation>legen Sie ihn an (Howdah tut es nicht), oder berichtigen Sie backup.s3.bucket; ist bei einem eigenen S3-Server uri_style: path gemeint?</translation>
    </message>
    <message>
        <source>the keys are valid, and may not do this in bucket %1</source>
        <translation>die Schlüssel sind gültig, dürfen das im Bucket %1 aber nicht</translation>
    </message>
    <message>
        <source>its policy must allow s3:PutObject, s3:GetObject and s3:DeleteObject below the path, and s3:ListBucket on the bucket</source>
        <translation>seine Richtlinie muss s3:PutObject, s3:GetObject und s3:DeleteObject unterhalb des Pfads erlauben, und s3:ListBucket für den Bucket</translation>
    </message>
    <message>
        <source>the S3 server has no room left (%1)</source>
        <translation>der S3-Server hat keinen Platz mehr (%1)</translation>
    </message>
    <message>
        <source>make room there, or raise the bucket&apos;s quota</source>
        <translation>schaffen Sie dort Platz, oder erhöhen Sie die Quota des Buckets</translation>
    </message>
    <message>
        <source>%1 answers with HTTP %2 and does not speak S3</source>
        <translation>%1 antwortet mit HTTP %2 und spricht nicht S3</translation>
    </message>
    <message>
        <source>is it the endpoint of the S3 API (not of a console or a proxy), and is its port %1?</source>
        <translation>ist es der Endpunkt der S3-API (nicht der einer Konsole oder eines Proxys), und ist sein Port %1?</translation>
    </message>
    <message>
        <source>the S3 server refuses with %1: %2</source>
        <translation>der S3-Server lehnt mit %1 ab: %2</translation>
    </message>
    <message>
        <source>the server itself has a fault; check again later</source>
        <translation>der Server selbst ist gestört; prüfen Sie später noch einmal</translation>
    </message>
    <message>
        <source>the certificate of %1 has expired, or the clock of %2 is wrong</source>
        <translation>das Zertifikat von %1 ist abgelaufen, oder die Uhr von %2 geht falsch</translation>
    </message>
    <message>
        <source>renew the certificate; compare the clocks</source>
        <translation>erneuern Sie das Zertifikat; vergleichen Sie die Uhren</translation>
    </message>
    <message>
        <source>the certificate of %1 is for another name</source>
        <translation>das Zertifikat von %1 gilt für einen anderen Namen</translation>
    </message>
    <message>
        <source>set backup.s3.uri_style to path, or use a certificate for *.%1</source>
        <translation>setzen Sie backup.s3.uri_style auf path, oder nehmen Sie ein Zertifikat für *.%1</translation>
    </message>
    <message>
        <source>set backup.s3.endpoint to the name that stands in the certificate</source>
        <translation>setzen Sie backup.s3.endpoint auf den Namen, der im Zertifikat steht</translation>
    </message>
    <message>
        <source>%1 does not trust the certificate of %2</source>
        <translation>%1 vertraut dem Zertifikat von %2 nicht</translation>
    </message>
    <message>
        <source>set backup.s3.ca_file to the certificate of its authority; is ca-certificates installed on the host?</source>
        <translation>setzen Sie backup.s3.ca_file auf das Zertifikat seiner Zertifizierungsstelle; ist ca-certificates auf dem Host installiert?</translation>
    </message>
    <message>
        <source>%1 is not the authority that issued it</source>
        <translation>%1 ist nicht die Zertifizierungsstelle, die es ausgestellt hat</translation>
    </message>
    <message>
        <source>the authority&apos;s certificate in %1 cannot be used</source>
        <translation>das Zertifikat der Zertifizierungsstelle in %1 ist nicht verwendbar</translation>
    </message>
    <message>
        <source>it must be a PEM file: -----BEGIN CERTIFICATE-----</source>
        <translation>es muss eine PEM-Datei sein: -----BEGIN CERTIFICATE-----</translation>
    </message>
    <message>
        <source>%1 does not know the name %2</source>
        <translation>%1 kennt den Namen %2 nicht</translation>
    </message>
    <message>
        <source>correct backup.s3.endpoint, or set backup.s3.uri_style to path if the server has no names for buckets; else mend the host&apos;s DNS</source>
        <translation>berichtigen Sie backup.s3.endpoint, oder setzen Sie backup.s3.uri_style auf path, wenn der Server keine Namen für Buckets hat; sonst liegt es am DNS des Hosts</translation>
    </message>
    <message>
        <source>correct backup.s3.endpoint, or the host&apos;s DNS</source>
        <translation>berichtigen Sie backup.s3.endpoint oder das DNS des Hosts</translation>
    </message>
    <message>
        <source>%1 gives no answer to %2</source>
        <translation>%1 antwortet %2 nicht</translation>
    </message>
    <message>
        <source>allow TCP %1 from the PostgreSQL hosts to it; backups do not use a proxy</source>
        <translation>erlauben Sie TCP %1 von den PostgreSQL-Hosts dorthin; Backups benutzen keinen Proxy</translation>
    </message>
    <message>
        <source>%1 refuses the connection</source>
        <translation>%1 lehnt die Verbindung ab</translation>
    </message>
    <message>
        <source>does the S3 server run, and is its port %1?</source>
        <translation>läuft der S3-Server, und ist sein Port %1?</translation>
    </message>
    <message>
        <source>%1 has no route to %2</source>
        <translation>%1 hat keine Route zu %2</translation>
    </message>
    <message>
        <source>the PostgreSQL hosts must reach the S3 server</source>
        <translation>die PostgreSQL-Hosts müssen den S3-Server erreichen</translation>
    </message>
    <message>
        <source>%1 does not speak TLS</source>
        <translation>%1 spricht kein TLS</translation>
    </message>
    <message>
        <source>backups always use TLS: set backup.s3.port to the server&apos;s TLS port</source>
        <translation>Backups benutzen immer TLS: setzen Sie backup.s3.port auf den TLS-Port des Servers</translation>
    </message>
    <message>
        <source>%1 cannot talk to %2: %3</source>
        <translation>%1 kann nicht mit %2 sprechen: %3</translation>
    </message>
    <message>
        <source>no reason was given</source>
        <translation>ohne Angabe eines Grundes</translation>
    </message>
    <message>
        <source>%1 has neither curl nor python3 nor openssl to ask the bucket with; making the stanza will prove it</source>
        <translation>%1 hat weder curl noch python3 noch openssl, um den Bucket zu fragen; das Anlegen der Stanza wird es zeigen</translation>
    </message>
    <message>
        <source>bucket %1 keeps no versions: whoever takes over a member can remove every backup</source>
        <translation>der Bucket %1 bewahrt keine Versionen auf: wer in ein Mitglied eindringt, kann alle Backups löschen</translation>
    </message>
    <message>
        <source>switch on its versions; the manual&apos;s page Backups has rights for the key</source>
        <translation>schalten Sie seine Versionierung ein; die Rechte für den Schlüssel stehen im Handbuch auf der Seite „Backups“</translation>
    </message>
    <message>
        <source>the key may end versions of bucket %1: whoever takes over a member can remove every backup</source>
        <translation>der Schlüssel darf Versionen im Bucket %1 löschen: wer in ein Mitglied eindringt, kann alle Backups löschen</translation>
    </message>
    <message>
        <source>take s3:DeleteObjectVersion from the key; pgBackRest does not need it</source>
        <translation>entziehen Sie dem Schlüssel s3:DeleteObjectVersion; pgBackRest braucht es nicht</translation>
    </message>
    <message>
        <source>what is removed from bucket %1 stays there as a version that the key cannot end</source>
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
        <source>what was just written is read back differently</source>
        <translation>was eben geschrieben wurde, kommt beim Lesen anders zurück</translation>
    </message>
    <message>
        <source>is it one store, and does no cache stand before it?</source>
        <translation>ist es ein einziger Speicher, und steht kein Cache davor?</translation>
    </message>
    <message>
        <source>listing bucket %1</source>
        <translation>Auflisten des Buckets %1</translation>
    </message>
    <message>
        <source>deleting %1 from bucket %2, where it remains</source>
        <translation>Löschen von %1 aus dem Bucket %2, wo es liegen bleibt</translation>
    </message>
    <message>
        <source>writes, reads, lists and deletes in bucket %1 at %2</source>
        <translation>schreibt, liest, listet und löscht im Bucket %1 unter %2</translation>
    </message>
    <message>
        <source>bucket %1 is used with the instance&apos;s own role; making the stanza will prove it</source>
        <translation>der Bucket %1 wird mit der Rolle der Instanz benutzt; das Anlegen der Stanza wird es zeigen</translation>
    </message>
    <message>
        <source>the keys of bucket %1 are not in the secret store</source>
        <translation>die Schlüssel des Buckets %1 sind nicht bei den Geheimnissen</translation>
    </message>
    <message>
        <source>put backup/s3-key and backup/s3-key-secret there (--secrets FILE)</source>
        <translation>legen Sie dort backup/s3-key und backup/s3-key-secret ab (--secrets DATEI)</translation>
    </message>
    <message>
        <source>ahead of</source>
        <translation>vor</translation>
    </message>
    <message>
        <source>see why %1 does not keep it: timedatectl</source>
        <translation>sehen Sie nach, warum %1 sie nicht abgleicht: timedatectl</translation>
    </message>
    <message>
        <source>clock is %1 %2 %3&apos;s</source>
        <translation>die Uhr geht gegenüber der von %3 um %1 %2</translation>
    </message>
    <message>
        <source>clock agrees with the other hosts (%1 %2 this computer&apos;s)</source>
        <translation>die Uhr stimmt mit den anderen Hosts überein (geht gegenüber der dieses Computers um %1 %2)</translation>
    </message>
    <message>
        <source>clock agrees with the other hosts</source>
        <translation>die Uhr stimmt mit den anderen Hosts überein</translation>
    </message>
    <message>
        <source>a container: its machine keeps the clock</source>
        <translation>ein Container: die Uhr stellt sein Rechner</translation>
    </message>
    <message>
        <source>no time service yet; the deployment installs one</source>
        <translation>noch kein Zeitdienst; der Rollout installiert einen</translation>
    </message>
    <message>
        <source>nothing keeps the clock right</source>
        <translation>nichts gleicht die Uhr ab</translation>
    </message>
    <message>
        <source>set os.time_sync, or run a time service of your own</source>
        <translation>setzen Sie os.time_sync, oder betreiben Sie einen eigenen Zeitdienst</translation>
    </message>
    <message>
        <source>%1 runs and has not synchronized the clock</source>
        <translation>%1 läuft, hat die Uhr aber nicht abgeglichen</translation>
    </message>
    <message>
        <source>can it reach its servers? UDP port 123</source>
        <translation>erreicht er seine Server? UDP-Port 123</translation>
    </message>
    <message>
        <source>%1 keeps the clock</source>
        <translation>%1 gleicht die Uhr ab</translation>
    </message>
    <message>
        <source>the login must be allowed to run every command with sudo</source>
        <translation>der angemeldete Benutzer muss jeden Befehl mit sudo ausführen dürfen</translation>
    </message>
    <message>
        <source>howdahctl ping tries the login alone</source>
        <translation>howdahctl ping prüft nur die Anmeldung</translation>
    </message>
    <message>
        <source>answers at %1, and commands run as root</source>
        <translation>antwortet unter %1, und Befehle laufen als root</translation>
    </message>
    <message>
        <source>was not asked</source>
        <translation>wurde nicht gefragt</translation>
    </message>
    <message>
        <source>… (%1 in all)</source>
        <translation>… (insgesamt %1)</translation>
    </message>
    <message>
        <source>; and the same into the file that is loaded when the host starts</source>
        <translation>; und dasselbe in die Datei, die beim Start des Hosts geladen wird</translation>
    </message>
    <message>
        <source>security.firewall is leave</source>
        <translation>security.firewall auf leave steht</translation>
    </message>
    <message>
        <source>its rules belong to iptables, and Howdah does not write among them</source>
        <translation>ihre Regeln zu iptables gehören und Howdah dort nichts einträgt</translation>
    </message>
    <message>
        <source>nothing known loads its rules when the host starts (nftables.service does not)</source>
        <translation>nichts Bekanntes ihre Regeln beim Start des Hosts lädt (nftables.service tut es nicht)</translation>
    </message>
    <message>
        <source>%1 lets in who must come in</source>
        <translation>%1 lässt alle herein, die hereinmüssen</translation>
    </message>
    <message>
        <source>%1 is active; the deployment lets in %2</source>
        <translation>%1 ist aktiv; der Rollout lässt herein: %2</translation>
    </message>
    <message>
        <source>%1 is active and is left as it is, because %2; no rule of this cluster lets in %3</source>
        <translation>%1 ist aktiv und bleibt unverändert, weil %2; keine Regel dieses Clusters lässt herein: %3</translation>
    </message>
    <message>
        <source>unless other rules let them in: %1</source>
        <translation>falls keine anderen Regeln sie hereinlassen: %1</translation>
    </message>
    <message>
        <source>%1 and %2 are the same machine</source>
        <translation>%1 und %2 sind derselbe Rechner</translation>
    </message>
    <message>
        <source>correct the address of one of them; a member needs a machine of its own</source>
        <translation>berichtigen Sie die Adresse eines der beiden; ein Mitglied braucht einen eigenen Rechner</translation>
    </message>
    <message>
        <source>has the same machine-id as %1: cloned images may get the same address by DHCP</source>
        <translation>hat dieselbe machine-id wie %1: geklonte Images können per DHCP dieselbe Adresse bekommen</translation>
    </message>
    <message>
        <source>rm /etc/machine-id &amp;&amp; systemd-machine-id-setup, then reboot it</source>
        <translation>rm /etc/machine-id &amp;&amp; systemd-machine-id-setup, dann den Host neu starten</translation>
    </message>
    <message>
        <source>%1 is its own address</source>
        <translation>%1 ist seine eigene Adresse</translation>
    </message>
    <message>
        <source>%1 is none of its addresses (%2)</source>
        <translation>%1 ist keine seiner Adressen (%2)</translation>
    </message>
    <message>
        <source>behind a NAT, set cluster_address to the address that the host itself has</source>
        <translation>setzen Sie hinter einem NAT cluster_address auf die Adresse, die der Host selbst hat</translation>
    </message>
    <message>
        <source>, and etcd cannot listen there</source>
        <translation>, und etcd kann dort nicht lauschen</translation>
    </message>
    <message>
        <source>%1 is an address of %2</source>
        <translation>%1 ist eine Adresse von %2</translation>
    </message>
    <message>
        <source>correct the address of %1 in the project</source>
        <translation>berichtigen Sie im Projekt die Adresse von %1</translation>
    </message>
    <message>
        <source>refuses the connection</source>
        <translation>lehnt die Verbindung ab</translation>
    </message>
    <message>
        <source>gives no answer</source>
        <translation>antwortet nicht</translation>
    </message>
    <message>
        <source>cannot be routed to</source>
        <translation>ist über keine Route erreichbar</translation>
    </message>
    <message>
        <source>is a name that the host does not know</source>
        <translation>ist ein Name, den der Host nicht kennt</translation>
    </message>
    <message>
        <source>was not tried: %1</source>
        <translation>wurde nicht getestet: %1</translation>
    </message>
    <message>
        <source>apt&apos;s proxy %1</source>
        <translation>der Proxy von apt (%1)</translation>
    </message>
    <message>
        <source>packages cannot be fetched from %1: %2 %3</source>
        <translation>von %1 lassen sich keine Pakete holen: %2 %3</translation>
    </message>
    <message>
        <source>mend the proxy, or its setting in /etc/apt/apt.conf.d</source>
        <translation>berichtigen Sie den Proxy oder seine Einstellung in /etc/apt/apt.conf.d</translation>
    </message>
    <message>
        <source>let the host reach it, take the source out of /etc/apt, or set a proxy (Acquire::http::Proxy in /etc/apt/apt.conf.d)</source>
        <translation>geben Sie dem Host Zugang dorthin, entfernen Sie die Quelle aus /etc/apt, oder setzen Sie einen Proxy (Acquire::http::Proxy in /etc/apt/apt.conf.d)</translation>
    </message>
    <message>
        <source>reaches %1%2</source>
        <translation>erreicht %1%2</translation>
    </message>
    <message>
        <source> (by apt&apos;s proxy)</source>
        <translation> (über den Proxy von apt)</translation>
    </message>
    <message>
        <source>apt finds the proxy for %1 itself</source>
        <translation>den Proxy für %1 findet apt selbst</translation>
    </message>
    <message>
        <source>no package source is fetched over the network</source>
        <translation>keine Paketquelle wird über das Netz geholt</translation>
    </message>
    <message>
        <source>every package is installed (%1)</source>
        <translation>alle Pakete sind installiert (%1)</translation>
    </message>
    <message>
        <source>every package is offered (%1 to install)</source>
        <translation>alle Pakete sind verfügbar (%1 zu installieren)</translation>
    </message>
    <message>
        <source>the host has no package lists yet; the deployment fetches them first</source>
        <translation>der Host hat noch keine Paketlisten; der Rollout holt sie zuerst</translation>
    </message>
    <message>
        <source>to know now: apt-get update on %1, and check again</source>
        <translation>um es jetzt zu wissen: apt-get update auf %1, dann noch einmal prüfen</translation>
    </message>
    <message>
        <source>not offered until the deployment has added its package source: %1</source>
        <translation>erst verfügbar, wenn der Rollout seine Paketquelle hinzugefügt hat: %1</translation>
    </message>
    <message>
        <source>no source of the host offers %1</source>
        <translation>keine Paketquelle des Hosts bietet %1</translation>
    </message>
    <message>
        <source>apt-get update there if its lists are old; else add the source that has %1 or take it out of the project</source>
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
        <source>the role %1 has another password than the one among the secrets</source>
        <translation>die Rolle %1 hat ein anderes Passwort als das bei den Geheimnissen</translation>
    </message>
    <message>
        <source>write its password there as &quot;%1&quot;; or give it a new one: howdahctl rotate, with that name</source>
        <translation>tragen Sie ihr Passwort dort als „%1“ ein; oder geben Sie ihr ein neues: howdahctl rotate mit diesem Namen</translation>
    </message>
    <message>
        <source>%1 has port %2</source>
        <translation>%1 hat Port %2</translation>
    </message>
    <message>
        <source>%1 starts with the host, and takes port %2</source>
        <translation>%1 startet mit dem Host und nimmt Port %2</translation>
    </message>
    <message>
        <source>a deployment stops it and keeps it from starting again; its data stay</source>
        <translation>ein Rollout hält ihn an und lässt ihn nicht wieder starten; seine Daten bleiben</translation>
    </message>
    <message>
        <source>a deployment keeps it from starting; its data stay</source>
        <translation>ein Rollout lässt ihn nicht mehr starten; seine Daten bleiben</translation>
    </message>
    <message>
        <source>a deployment DESTROYS %1</source>
        <translation>ein Rollout ZERSTÖRT: %1</translation>
    </message>
    <message>
        <source>disks.allow_wipe permits it; take it out if that is not meant</source>
        <translation>disks.allow_wipe erlaubt es; entfernen Sie die Erlaubnis, wenn das nicht gemeint ist</translation>
    </message>
    <message>
        <source>no foreign data, server or disk is in the way</source>
        <translation>keine fremden Daten, Server oder Platten sind im Weg</translation>
    </message>
    <message>
        <source>port %1 (%2) is taken by %3</source>
        <translation>Port %1 (%2) ist von %3 belegt</translation>
    </message>
    <message>
        <source>another process</source>
        <translation>einem anderen Prozess</translation>
    </message>
    <message>
        <source>stop it (ss -ltnp &apos;sport = :%1&apos; shows it), or set %2 to another port</source>
        <translation>beenden Sie ihn (ss -ltnp &apos;sport = :%1&apos; zeigt ihn), oder setzen Sie %2 auf einen anderen Port</translation>
    </message>
    <message>
        <source>%1 free</source>
        <translation>%1 frei</translation>
    </message>
    <message>
        <source>%1 served by this cluster</source>
        <translation>%1 von diesem Cluster bedient</translation>
    </message>
    <message>
        <source>the port could not be opened there (%1)</source>
        <translation>der Port ließ sich dort nicht öffnen (%1)</translation>
    </message>
    <message>
        <source>there is no connection to the host</source>
        <translation>es gibt keine Verbindung zum Host</translation>
    </message>
    <message>
        <source>the attempt ended with status %1</source>
        <translation>der Versuch endete mit Status %1</translation>
    </message>
    <message>
        <source>the host has no bash</source>
        <translation>der Host hat keine bash</translation>
    </message>
    <message>
        <source>no outcome was told (%1)</source>
        <translation>es kam kein Ergebnis (%1)</translation>
    </message>
    <message>
        <source>no PostgreSQL host answered that could ask the bucket</source>
        <translation>kein PostgreSQL-Host hat geantwortet, der den Bucket fragen könnte</translation>
    </message>
    <message>
        <source>its connections were not tried, because it did not answer</source>
        <translation>seine Verbindungen wurden nicht getestet, weil er nicht geantwortet hat</translation>
    </message>
    <message>
        <source>stopped; nothing was changed</source>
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
        <source>allow TCP %1 from %2 to %3</source>
        <translation>erlauben Sie TCP %1 von %2 zu %3</translation>
    </message>
    <message>
        <source>allow TCP %1 from %2 on %3</source>
        <translation>erlauben Sie TCP %1 von %2 auf %3</translation>
    </message>
    <message>
        <source>%1 is closed on %2 by its %3 now; the deployment opens it</source>
        <translation>%1 ist auf %2 jetzt durch die eigene Firewall gesperrt (%3); der Rollout öffnet sie</translation>
    </message>
    <message>
        <source>reaches %1 on %2</source>
        <translation>erreicht %1 auf %2</translation>
    </message>
    <message>
        <source>%1 gives no answer on %2: packets are dropped on the way</source>
        <translation>%1 antwortet nicht auf %2: Pakete werden unterwegs verworfen</translation>
    </message>
    <message>
        <source>, in its own firewall (nft, ufw, firewalld) and in any between (security groups)</source>
        <translation>, in dessen eigener Firewall (nft, ufw, firewalld) und in jeder dazwischen (Security Groups)</translation>
    </message>
    <message>
        <source>%1 refuses connections on %2</source>
        <translation>%1 lehnt Verbindungen auf %2 ab</translation>
    </message>
    <message>
        <source>is the endpoint&apos;s name and port right, and does the service run?</source>
        <translation>stimmen Name und Port des Endpunkts, und läuft der Dienst?</translation>
    </message>
    <message>
        <source>the service runs and does not listen at %1, or a firewall rejects: %2</source>
        <translation>der Dienst läuft und lauscht nicht unter %1, oder eine Firewall lehnt ab: %2</translation>
    </message>
    <message>
        <source>something listened there, so a firewall rejects: %1</source>
        <translation>dort hat etwas gelauscht, also lehnt eine Firewall ab: %1</translation>
    </message>
    <message>
        <source>no route to %1 for %2</source>
        <translation>keine Route zu %1 für %2</translation>
    </message>
    <message>
        <source>is that address in a network that %1 can reach? A firewall may answer so too: %2</source>
        <translation>liegt diese Adresse in einem Netz, das %1 erreicht? Auch eine Firewall kann so antworten: %2</translation>
    </message>
    <message>
        <source>%1 is not known here</source>
        <translation>%1 ist hier nicht bekannt</translation>
    </message>
    <message>
        <source>correct the name, or this host&apos;s DNS (/etc/resolv.conf); with an own S3 server, is uri_style: path meant?</source>
        <translation>berichtigen Sie den Namen oder das DNS dieses Hosts (/etc/resolv.conf); ist bei einem eigenen S3-Server uri_style: path gemeint?</translation>
    </message>
    <message>
        <source>set cluster_address of %1 to its address, or make the name known on %2</source>
        <translation>setzen Sie cluster_address von %1 auf seine Adresse, oder machen Sie den Namen auf %2 bekannt</translation>
    </message>
    <message>
        <source>what answers at %1 on %2 is not that host</source>
        <translation>was unter %1 auf %2 antwortet, ist nicht dieser Host</translation>
    </message>
    <message>
        <source>does another machine have the address %1, or does a proxy stand in between?</source>
        <translation>hat ein anderer Rechner die Adresse %1, oder steht ein Proxy dazwischen?</translation>
    </message>
    <message>
        <source>%1 not tried on %2: %3</source>
        <translation>%1 auf %2 nicht getestet: %3</translation>
    </message>
    <message>
        <source>%1 free on %2</source>
        <translation>%1 frei auf %2</translation>
    </message>
    <message>
        <source>the host does not say how much room %1 has</source>
        <translation>der Host sagt nicht, wie viel Platz %1 hat</translation>
    </message>
    <message>
        <source>%1 is mounted read-only</source>
        <translation>%1 ist schreibgeschützt eingehängt</translation>
    </message>
    <message>
        <source>see dmesg for its reason; mount -o remount,rw %1</source>
        <translation>der Grund steht in dmesg; mount -o remount,rw %1</translation>
    </message>
    <message>
        <source>only %1; %2 %3</source>
        <translation>nur %1; %2 %3</translation>
    </message>
    <message>
        <source>make room there, or give it a larger disk</source>
        <translation>schaffen Sie dort Platz, oder geben Sie ihm eine größere Platte</translation>
    </message>
    <message>
        <source>the packages need</source>
        <translation>die Pakete brauchen</translation>
    </message>
    <message>
        <source>leave it at least</source>
        <translation>frei bleiben sollten mindestens</translation>
    </message>
    <message>
        <source>the host does not tell its filesystems</source>
        <translation>der Host nennt seine Dateisysteme nicht</translation>
    </message>
    <message>
        <source>%1 for %2 has only %3</source>
        <translation>%1 für %2 hat nur %3</translation>
    </message>
    <message>
        <source>take a device of %1 at least</source>
        <translation>nehmen Sie ein Gerät mit mindestens %1</translation>
    </message>
    <message>
        <source>%1 of %2 for %3</source>
        <translation>%1 mit %2 für %3</translation>
    </message>
    <message>
        <source>leave the data at least</source>
        <translation>die Daten brauchen mindestens</translation>
    </message>
    <message>
        <source>%1 of memory, %2 cores</source>
        <translation>%1 Speicher, %2 CPU</translation>
    </message>
    <message>
        <source>the host does not say how much memory it has</source>
        <translation>der Host sagt nicht, wie viel Speicher er hat</translation>
    </message>
    <message>
        <source>%1 are too little for PostgreSQL with Patroni</source>
        <translation>%1: zu wenig für PostgreSQL mit Patroni</translation>
    </message>
    <message>
        <source>give it 512 MiB at least; 2 GiB and more for anything real</source>
        <translation>geben Sie ihm mindestens 512 MiB; 2 GiB und mehr für den echten Betrieb</translation>
    </message>
    <message>
        <source>%1 are little</source>
        <translation>%1: das ist wenig</translation>
    </message>
    <message>
        <source>give it 512 MiB at least</source>
        <translation>geben Sie ihm mindestens 512 MiB</translation>
    </message>
    <message>
        <source>waits for a reboot, which the deployment makes</source>
        <translation>wartet auf einen Neustart, den der Rollout ausführt</translation>
    </message>
    <message>
        <source>waits for a reboot since its last upgrade</source>
        <translation>wartet seit der letzten Aktualisierung auf einen Neustart</translation>
    </message>
    <message>
        <source>reboot it before it serves, or set os.upgrade and os.allow_reboot</source>
        <translation>starten Sie ihn neu, bevor er in Betrieb geht, oder setzen Sie os.upgrade und os.allow_reboot</translation>
    </message>
    <message>
        <source>%1 is in use by %2</source>
        <translation>%1 wird von %2 benutzt</translation>
    </message>
    <message>
        <source>the deployment waits for it up to ten minutes</source>
        <translation>der Rollout wartet darauf bis zu zehn Minuten</translation>
    </message>
    <message>
        <source>%1 is idle</source>
        <translation>%1 ist frei</translation>
    </message>
    <message>
        <source>the listener on %1 was not ready in time</source>
        <translation>der Listener auf %1 war nicht rechtzeitig bereit</translation>
    </message>
    <message>
        <source>%1 has neither python3 nor perl to open a port with</source>
        <translation>%1 hat weder python3 noch perl, um einen Port zu öffnen</translation>
    </message>
    <message>
        <source>the listener on %1 ended with status %2</source>
        <translation>der Listener auf %1 endete mit Status %2</translation>
    </message>
    <message>
        <source>%1 cannot be run</source>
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
        <source>the installed server reads every parameter of the project (%1)</source>
        <translation>der installierte Server liest jeden Parameter des Projekts (%1)</translation>
    </message>
    <message>
        <source>PostgreSQL has no parameter %1: Patroni leaves it out</source>
        <translation>PostgreSQL hat keinen Parameter %1: Patroni lässt ihn weg</translation>
    </message>
    <message>
        <source>remove postgres.parameters.%1, or correct its name</source>
        <translation>entfernen Sie postgres.parameters.%1, oder berichtigen Sie den Namen</translation>
    </message>
    <message>
        <source>dnf cannot install them: %1</source>
        <translation>dnf kann sie nicht installieren: %1</translation>
    </message>
    <message>
        <source>mend the host&apos;s package sources (/etc/yum.repos.d), or name another one by packages.source: custom</source>
        <translation>die Paketquellen des Hosts berichtigen (/etc/yum.repos.d), oder mit packages.source: custom eine andere nennen</translation>
    </message>
    <message>
        <source>has %1 and %2 has %3, which sort texts of %4 differently: where the other one leads, indexes can miss rows that are there</source>
        <translation>hat %1 und %2 hat %3; beide sortieren Texte in %4 verschieden: Führt das andere Mitglied, können Indizes vorhandene Zeilen übersehen</translation>
    </message>
    <message>
        <source>bring all members to one release, then REINDEX DATABASE on the leader</source>
        <translation>alle Mitglieder auf ein Release bringen, danach REINDEX DATABASE auf dem Leader</translation>
    </message>
    <message>
        <source>the folder has packages to install (%1)</source>
        <translation>der Ordner hat Pakete zum Installieren (%1)</translation>
    </message>
    <message>
        <source>the folder has no package %1</source>
        <translation>dem Ordner fehlt das Paket %1</translation>
    </message>
    <message>
        <source>put it into %1, with what it needs</source>
        <translation>es nach %1 legen, mit allem, was es braucht</translation>
    </message>
    <message>
        <source>a deployment %1</source>
        <translation>ein Rollout %1</translation>
    </message>
    <message>
        <source>listen on %1 for at most 20 seconds</source>
        <translation>höchstens 20 Sekunden auf %1 lauschen</translation>
    </message>
    <message>
        <source>end the listener, process %1</source>
        <translation>das Lauschen beenden, Prozess %1</translation>
    </message>
    <message>
        <source>connect to %1</source>
        <translation>mit %1 verbinden</translation>
    </message>
    <message>
        <source>postgres -C: read the project&apos;s parameters</source>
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
        <source>exclude %1 from the rule, or limit it to noncurrent versions: pgBackRest expires backups itself and needs some files indefinitely</source>
        <translation>nehmen Sie %1 von der Regel aus, oder beschränken Sie sie auf nicht aktuelle Versionen: pgBackRest entfernt abgelaufene Backups selbst und braucht manche Dateien unbegrenzt</translation>
    </message>
    <message>
        <source>the lifecycle rules of bucket %1 cannot be read</source>
        <translation>die Lifecycle-Regeln des Buckets %1 lassen sich nicht lesen</translation>
    </message>
    <message>
        <source>grant s3:GetLifecycleConfiguration to the key, or verify that no rule deletes current objects in %1</source>
        <translation>geben Sie dem Schlüssel s3:GetLifecycleConfiguration, oder prüfen Sie, dass keine Regel aktuelle Objekte in %1 löscht</translation>
    </message>
    <message>
        <source>the leader&apos;s libraries are verified after the packages are installed</source>
        <translation>die Bibliotheken des Leaders werden geprüft, nachdem die Pakete installiert sind</translation>
    </message>
    <message>
        <source>no difference from the leader %1</source>
        <translation>kein Unterschied zum Leader %1</translation>
    </message>
    <message>
        <source>pgBackRest cannot read the repository: %1</source>
        <translation>pgBackRest kann das Repository nicht lesen: %1</translation>
    </message>
    <message>
        <source>deploy to restore its configuration; if the error remains, check this host&apos;s instance role and route to the bucket</source>
        <translation>rollen Sie aus, um seine Konfiguration wiederherzustellen; bleibt der Fehler, prüfen Sie die Instanzrolle dieses Hosts und seine Route zum Bucket</translation>
    </message>
    <message>
        <source>%1 for %2 is instance storage (%3), which is erased when the instance stops</source>
        <translation>%1 für %2 ist Instanzspeicher (%3), der beim Stoppen der Instanz gelöscht wird</translation>
    </message>
    <message>
        <source>Use a persistent volume, unless every member may lose its data at a stop.</source>
        <translation>Verwenden Sie ein dauerhaftes Volume, außer jedes Mitglied darf beim Stoppen seine Daten verlieren.</translation>
    </message>
    <message>
        <source>the device for %1 is named %2, and NVMe numbers can change at a reboot</source>
        <translation>das Gerät für %1 ist als %2 angegeben, und NVMe-Nummern können sich bei einem Neustart ändern</translation>
    </message>
    <message>
        <source>Use its name in /dev/disk/by-id in the project.</source>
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
        <source>&quot;%1&quot; is a secret, and secrets do not belong in the project file</source>
        <translation>„%1“ ist ein Geheimnis, und Geheimnisse gehören nicht in die Projektdatei</translation>
    </message>
    <message>
        <source>Remove the line: secrets are kept in the keychain, or in the file that --secrets names. If others have seen this file, change the secret.</source>
        <translation>Entfernen Sie die Zeile: Geheimnisse liegen im Schlüsselbund oder in der Datei, die --secrets nennt. Haben andere diese Datei gesehen, ändern Sie das Geheimnis.</translation>
    </message>
    <message>
        <source>line %1: %2</source>
        <translation>Zeile %1: %2</translation>
    </message>
    <message>
        <source>text</source>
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
        <source>a whole number</source>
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
        <source>Known here: %1.</source>
        <translation>Bekannt sind hier: %1.</translation>
    </message>
    <message>
        <source>Did you mean &quot;%1&quot;?</source>
        <translation>Meinten Sie „%1“?</translation>
    </message>
    <message>
        <source>&quot;%1&quot; has the tag %2</source>
        <translation>„%1“ hat das Tag %2</translation>
    </message>
    <message>
        <source>Tags are not supported; remove it.</source>
        <translation>Tags werden nicht unterstützt; entfernen Sie es.</translation>
    </message>
    <message>
        <source>Remove the line for the default, or write &quot;&quot; for none.</source>
        <translation>Entfernen Sie die Zeile für die Vorgabe, oder schreiben Sie &quot;&quot; für keinen.</translation>
    </message>
    <message>
        <source>Write a value, or remove the line for the default.</source>
        <translation>Schreiben Sie einen Wert, oder entfernen Sie die Zeile: Dann gilt die Vorgabe.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be %2, and %3 was found</source>
        <translation>„%1“ verlangt %2; gefunden wurde: %3</translation>
    </message>
    <message>
        <source>Name the file of the private key instead.</source>
        <translation>Nennen Sie stattdessen die Datei des privaten Schlüssels.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be one of %2, and %3 was found</source>
        <translation>„%1“ verlangt eines von %2; gefunden wurde: %3</translation>
    </message>
    <message>
        <source>unknown role &quot;%1&quot;</source>
        <translation>unbekannte Rolle „%1“</translation>
    </message>
    <message>
        <source>Roles are postgres, etcd and haproxy.</source>
        <translation>Rollen sind postgres, etcd und haproxy.</translation>
    </message>
    <message>
        <source>retain_days has taken the place of &quot;backup.retain_full&quot;</source>
        <translation>retain_days ist an die Stelle von „backup.retain_full“ getreten</translation>
    </message>
    <message>
        <source>Remove the line: it has no effect.</source>
        <translation>Entfernen Sie die Zeile: Sie bewirkt nichts.</translation>
    </message>
    <message>
        <source>Write retain_days: %1 for the same: full backups are kept by days now.</source>
        <translation>Schreiben Sie retain_days: %1 für dasselbe: Volle Backups werden jetzt nach Tagen aufbewahrt.</translation>
    </message>
    <message>
        <source>A project file begins with &quot;howdah: %1&quot;; `howdahctl new` writes one.</source>
        <translation>Eine Projektdatei beginnt mit „howdah: %1“; `howdahctl new` schreibt eine.</translation>
    </message>
    <message>
        <source>the file is empty</source>
        <translation>die Datei ist leer</translation>
    </message>
    <message>
        <source>the file is not a map of settings</source>
        <translation>die Datei besteht nicht aus Schlüsseln mit ihren Werten</translation>
    </message>
    <message>
        <source>the key &quot;howdah&quot; is missing</source>
        <translation>der Schlüssel „howdah“ fehlt</translation>
    </message>
    <message>
        <source>&quot;howdah&quot; must be the number of the format</source>
        <translation>„howdah“ muss die Nummer des Formats sein</translation>
    </message>
    <message>
        <source>the file has format %1, and this Howdah reads formats up to %2</source>
        <translation>die Datei hat Format %1, und dieses Howdah liest Formate bis %2</translation>
    </message>
    <message>
        <source>Open it with a newer Howdah.</source>
        <translation>Öffnen Sie sie mit einem neueren Howdah.</translation>
    </message>
    <message>
        <source>%1: cannot be read: %2</source>
        <translation>%1: nicht lesbar: %2</translation>
    </message>
    <message>
        <source>%1: cannot be written: %2</source>
        <translation>%1: nicht beschreibbar: %2</translation>
    </message>
    <message>
        <source>The file is as it was before.</source>
        <translation>Die Datei ist, wie sie vorher war.</translation>
    </message>
    <message>
        <source>a key must be a word, not a list or a map</source>
        <translation>ein Schlüssel muss ein Wort sein, keine Liste und keine Gruppe</translation>
    </message>
    <message>
        <source>a value holds itself</source>
        <translation>ein Wert enthält sich selbst</translation>
    </message>
    <message>
        <source>the text holds a code point that is no character</source>
        <translation>der Text enthält einen Codepunkt, der kein Zeichen ist</translation>
    </message>
    <message>
        <source>Is this a text file? Write the value anew.</source>
        <translation>Ist das eine Textdatei? Schreiben Sie den Wert neu.</translation>
    </message>
    <message>
        <source>anchors and aliases (&amp;name, *name) are not supported</source>
        <translation>Anker und Aliasse (&amp;name, *name) werden nicht unterstützt</translation>
    </message>
    <message>
        <source>Write the value out in both places.</source>
        <translation>Schreiben Sie den Wert an beiden Stellen aus.</translation>
    </message>
    <message>
        <source>more than %1 values</source>
        <translation>mehr als %1 Werte</translation>
    </message>
    <message>
        <source>nested more than %1 levels deep</source>
        <translation>mehr als %1 Ebenen tief verschachtelt</translation>
    </message>
    <message>
        <source>the key &quot;%1&quot; stands twice in the same map</source>
        <translation>der Schlüssel „%1“ steht zweimal in derselben Gruppe</translation>
    </message>
    <message>
        <source>Keep one of the two.</source>
        <translation>Behalten Sie einen der beiden.</translation>
    </message>
    <message>
        <source>the line is indented with a tab</source>
        <translation>die Zeile ist mit einem Tabulator eingerückt</translation>
    </message>
    <message>
        <source>YAML allows only spaces there; replace the tab by spaces.</source>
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
        <source>a control character (0x%1) stands in the file</source>
        <translation>in der Datei steht ein Steuerzeichen (0x%1)</translation>
    </message>
    <message>
        <source>Is this a text file? Remove the character.</source>
        <translation>Ist das eine Textdatei? Entfernen Sie das Zeichen.</translation>
    </message>
    <message>
        <source>a quote was opened and not closed</source>
        <translation>ein Anführungszeichen wurde geöffnet und nicht geschlossen</translation>
    </message>
    <message>
        <source>Look for it in the lines above.</source>
        <translation>Suchen Sie es in den Zeilen darüber.</translation>
    </message>
    <message>
        <source>not well-formed YAML: %1</source>
        <translation>kein wohlgeformtes YAML: %1</translation>
    </message>
    <message>
        <source>Check indentation, colons and quotes here and in the lines above.</source>
        <translation>Prüfen Sie Einrückung, Doppelpunkte und Anführungszeichen hier und in den Zeilen darüber.</translation>
    </message>
    <message>
        <source>the file is larger than the limit of %1 bytes</source>
        <translation>die Datei ist größer als die erlaubten %1 Bytes</translation>
    </message>
    <message>
        <source>Is this the right file?</source>
        <translation>Ist das die richtige Datei?</translation>
    </message>
    <message>
        <source>a second document begins here</source>
        <translation>hier beginnt ein zweites Dokument</translation>
    </message>
    <message>
        <source>One file holds one document; remove the line &quot;---&quot;.</source>
        <translation>Eine Datei enthält ein Dokument; entfernen Sie die Zeile „---“.</translation>
    </message>
    <message>
        <source>a non-breaking space</source>
        <translation>ein geschütztes Leerzeichen</translation>
    </message>
    <message>
        <source>a special blank (U+%1)</source>
        <translation>ein besonderes Leerzeichen (U+%1)</translation>
    </message>
    <message>
        <source> stands here, which only looks like a blank</source>
        <translation> steht hier, das nur wie ein gewöhnliches aussieht</translation>
    </message>
    <message>
        <source>Such characters come along from web pages and chats: type the blanks of the line anew.</source>
        <translation>Solche Zeichen kommen aus Webseiten und Chats mit: Tippen Sie die Leerzeichen der Zeile neu.</translation>
    </message>
    <message>
        <source>the line is a fence of Markdown (```)</source>
        <translation>die Zeile ist eine Codeblock-Markierung von Markdown (```)</translation>
    </message>
    <message>
        <source>Remove it, and the one at the end of the text.</source>
        <translation>Entfernen Sie sie, und auch die am Ende des Textes.</translation>
    </message>
    <message>
        <source>a value that begins with %1 needs quotes</source>
        <translation>ein Wert, der mit %1 beginnt, braucht Anführungszeichen</translation>
    </message>
    <message>
        <source>Put the whole value in quotes: &quot;%1…&quot;.</source>
        <translation>Setzen Sie den ganzen Wert in Anführungszeichen: &quot;%1…&quot;.</translation>
    </message>
    <message>
        <source>the line is indented, and line %1 is not</source>
        <translation>die Zeile ist eingerückt, und Zeile %1 ist es nicht</translation>
    </message>
    <message>
        <source>Keys that belong together begin in the same column.</source>
        <translation>Schlüssel, die zusammengehören, beginnen in derselben Spalte.</translation>
    </message>
    <message>
        <source>the file is no YAML: the lines before this one are not of the form &quot;key: value&quot;</source>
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
        <source>nothing is known of it</source>
        <translation>darüber ist nichts bekannt</translation>
    </message>
    <message>
        <source>start etcd once with ETCD_FORCE_NEW_CLUSTER=true, and again without it</source>
        <translation>etcd einmal mit ETCD_FORCE_NEW_CLUSTER=true starten, danach wieder ohne</translation>
    </message>
    <message>
        <source>rename what data etcd has, and start it once with ETCD_INITIAL_CLUSTER_STATE=existing</source>
        <translation>die Daten von etcd umbenennen und es einmal mit ETCD_INITIAL_CLUSTER_STATE=existing starten</translation>
    </message>
    <message>
        <source>etcdctl compact --physical (the newest revision)</source>
        <translation>etcdctl compact --physical (die neueste Revision)</translation>
    </message>
    <message>
        <source>remove the keys status, sync and failover below /service/%1</source>
        <translation>die Schlüssel status, sync und failover unter /service/%1 entfernen</translation>
    </message>
    <message>
        <source>SELECT pg_switch_wal(), and wait until the repository has it</source>
        <translation>SELECT pg_switch_wal(), und warten, bis das Repository es hat</translation>
    </message>
    <message>
        <source>pgbackrest --pg1-path=%1 --type=time --target=&apos;%2&apos; restore, and replay the log</source>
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
        <source>key %1 (cannot be read)</source>
        <translation>Schlüssel %1 (nicht lesbar)</translation>
    </message>
    <message>
        <source>key %1 (no such file)</source>
        <translation>Schlüssel %1 (Datei fehlt)</translation>
    </message>
    <message>
        <source>the agent&apos;s keys</source>
        <translation>die Schlüssel des Agents</translation>
    </message>
    <message>
        <source>passphrase of %1</source>
        <translation>Passphrase von %1</translation>
    </message>
    <message>
        <source>key %1 (its passphrase was not given)</source>
        <translation>Schlüssel %1 (Passphrase nicht angegeben)</translation>
    </message>
    <message>
        <source>key %1 (wrong passphrase)</source>
        <translation>Schlüssel %1 (falsche Passphrase)</translation>
    </message>
    <message>
        <source> (no answer given)</source>
        <translation> (keine Antwort gegeben)</translation>
    </message>
    <message>
        <source>password of %1</source>
        <translation>Passwort von %1</translation>
    </message>
    <message>
        <source> (not given)</source>
        <translation> (nicht angegeben)</translation>
    </message>
    <message>
        <source>nothing, there is no key</source>
        <translation>nichts, es gibt keinen Schlüssel</translation>
    </message>
    <message>
        <source>%1 does not let %2 in; tried: %3; the server offers: %4.</source>
        <translation>%1 lässt %2 nicht ein; versucht: %3; der Server bietet an: %4.</translation>
    </message>
    <message>
        <source>Is %1 the right user, and is your public key in its ~/.ssh/authorized_keys (`ssh-copy-id -p %2 %1@%3`)? A key can be named in the project, in ~/.ssh/config, or loaded with ssh-add.</source>
        <translation>Ist %1 der richtige Benutzer, und steht Ihr öffentlicher Schlüssel in dessen ~/.ssh/authorized_keys (`ssh-copy-id -p %2 %1@%3`)? Ein Schlüssel lässt sich im Projekt oder in ~/.ssh/config nennen oder mit ssh-add laden.</translation>
    </message>
    <message>
        <source>%1 ended the login of %2; tried: %3.</source>
        <translation>%1 hat die Anmeldung von %2 abgebrochen; versucht: %3.</translation>
    </message>
    <message>
        <source>Often too many keys were offered (MaxAuthTries): name the right one in the project. A host that is still starting, or PAM, refuses so as well: `journalctl -u ssh` on it says why.</source>
        <translation>Oft wurden zu viele Schlüssel angeboten (MaxAuthTries): Nennen Sie den richtigen im Projekt. Auch ein Host, der noch startet, oder PAM lehnt so ab: `journalctl -u ssh` dort sagt, warum.</translation>
    </message>
    <message>
        <source>jump host %1</source>
        <translation>Sprung-Host %1</translation>
    </message>
    <message>
        <source>%1 cannot be reached through %2.</source>
        <translation>%1 ist über %2 nicht zu erreichen.</translation>
    </message>
    <message>
        <source>From the jump host&apos;s side: is the host on, and does its port %1 answer?</source>
        <translation>Vom Sprung-Host aus gesehen: Ist der Host an, und antwortet sein Port %1?</translation>
    </message>
    <message>
        <source>Stopped on %1.</source>
        <translation>Auf %1 angehalten.</translation>
    </message>
    <message>
        <source>%1 gave no answer within %2 s.</source>
        <translation>%1 hat nicht innerhalb von %2 s geantwortet.</translation>
    </message>
    <message>
        <source>Is the host on, and does every firewall on the way let port %1 through?</source>
        <translation>Ist der Host an, und lässt jede Firewall auf dem Weg Port %1 durch?</translation>
    </message>
    <message>
        <source>The connection to %1 was lost while running `%2`.</source>
        <translation>Die Verbindung zu %1 ging verloren, während `%2` lief.</translation>
    </message>
    <message>
        <source>The command may still be running on the host. Is the host up (`ping %1`)? Then run again: what is already done stays done.</source>
        <translation>Der Befehl läuft womöglich noch auf dem Host. Ist der Host an (`ping %1`)? Starten Sie den Lauf dann erneut: Was schon getan ist, bleibt getan.</translation>
    </message>
    <message>
        <source>The connection to %1 was lost before `%2` was started.</source>
        <translation>Die Verbindung zu %1 ging verloren, bevor `%2` gestartet wurde.</translation>
    </message>
    <message>
        <source>Is the host up (`ping %1`)? Then run again: what is already done stays done.</source>
        <translation>Ist der Host an (`ping %1`)? Starten Sie den Lauf dann erneut: Was schon getan ist, bleibt getan.</translation>
    </message>
    <message>
        <source>%1 closed the connection before it was set up.</source>
        <translation>%1 hat die Verbindung geschlossen, bevor sie aufgebaut war.</translation>
    </message>
    <message>
        <source>Either something else than sshd listens on port %1, or sshd takes no more connections (MaxStartups, PerSourcePenalties, fail2ban). Its log says which: `journalctl -u ssh`.</source>
        <translation>Entweder lauscht auf Port %1 etwas anderes als sshd, oder sshd nimmt keine weiteren Verbindungen an (MaxStartups, PerSourcePenalties, fail2ban). Was zutrifft, steht in seinem Log: `journalctl -u ssh`.</translation>
    </message>
    <message>
        <source>%1 refuses to start another command.</source>
        <translation>%1 lehnt es ab, einen weiteren Befehl zu starten.</translation>
    </message>
    <message>
        <source>Does its sshd_config set a low MaxSessions, or allow no sessions for this user?</source>
        <translation>Ist MaxSessions in der sshd_config dort niedrig gesetzt, oder erlaubt sie diesem Benutzer keine Sitzungen?</translation>
    </message>
    <message>
        <source>%1 does not run commands for this login.</source>
        <translation>%1 führt für diese Anmeldung keine Befehle aus.</translation>
    </message>
    <message>
        <source>Does the account have a login shell, and does sshd_config leave it without ForceCommand?</source>
        <translation>Hat das Konto eine Login-Shell, und gilt für es kein ForceCommand in der sshd_config?</translation>
    </message>
    <message>
        <source>%1 closed the channel of `%2` without saying how it ended.</source>
        <translation>%1 hat den Kanal von `%2` geschlossen, ohne zu sagen, wie der Befehl endete.</translation>
    </message>
    <message>
        <source>`%1` did not end within %2 s on %3.</source>
        <translation>`%1` endete auf %3 nicht innerhalb von %2 s.</translation>
    </message>
    <message>
        <source>It may still be running there.</source>
        <translation>Der Befehl läuft dort womöglich noch.</translation>
    </message>
    <message>
        <source>The SSH configuration for %1 (%2) was not read in time.</source>
        <translation>Die SSH-Konfiguration für %1 (%2) wurde nicht rechtzeitig gelesen.</translation>
    </message>
    <message>
        <source>Try `%1 -G %2` in a terminal: does a `Match exec` in it wait for something?</source>
        <translation>Probieren Sie `%1 -G %2` in einem Terminal: Wartet darin ein `Match exec` auf etwas?</translation>
    </message>
    <message>
        <source>The SSH configuration for %1 (%2) cannot be read.</source>
        <translation>Die SSH-Konfiguration für %1 (%2) ist nicht lesbar.</translation>
    </message>
    <message>
        <source>Try `%1 -G %2` in a terminal.</source>
        <translation>Probieren Sie `%1 -G %2` in einem Terminal.</translation>
    </message>
    <message>
        <source>%1 names jump hosts (ProxyJump), and the program `%2` that understands them was not found.</source>
        <translation>%1 nennt Sprung-Hosts (ProxyJump), und das Programm `%2`, das sie versteht, wurde nicht gefunden.</translation>
    </message>
    <message>
        <source>Install OpenSSH&apos;s client (Debian: openssh-client).</source>
        <translation>Installieren Sie den Client von OpenSSH (Debian: openssh-client).</translation>
    </message>
    <message>
        <source>%1 has no usable address (&quot;%2&quot;).</source>
        <translation>%1 hat keine brauchbare Adresse („%2“).</translation>
    </message>
    <message>
        <source>Give the host a name or an IP address in the project.</source>
        <translation>Geben Sie dem Host im Projekt einen Namen oder eine IP-Adresse.</translation>
    </message>
    <message>
        <source>%1 shows no host key.</source>
        <translation>%1 zeigt keinen Host-Schlüssel.</translation>
    </message>
    <message>
        <source>The host key of %1 could not be written to %2: %3.</source>
        <translation>Der Host-Schlüssel von %1 ließ sich nicht in %2 schreiben: %3.</translation>
    </message>
    <message>
        <source>The file must be writable for you.</source>
        <translation>Die Datei muss für Sie beschreibbar sein.</translation>
    </message>
    <message>
        <source>%1 shows another host key than the one in %2: now %3 %4.</source>
        <translation>%1 zeigt einen anderen Host-Schlüssel als den in %2: jetzt %3 %4.</translation>
    </message>
    <message>
        <source>%1 shows a host key that was revoked in %2: %3 %4.</source>
        <translation>%1 zeigt einen Host-Schlüssel, der in %2 gesperrt ist: %3 %4.</translation>
    </message>
    <message>
        <source>Whoever revoked it had a reason, such as a stolen key. Give the host new keys (`ssh-keygen -A` after removing the old ones), or ask who revoked it.</source>
        <translation>Wer ihn gesperrt hat, hatte einen Grund, etwa einen gestohlenen Schlüssel. Geben Sie dem Host neue Schlüssel (`ssh-keygen -A`, nachdem die alten entfernt sind), oder fragen Sie, wer ihn gesperrt hat.</translation>
    </message>
    <message>
        <source>The host key of %1 is not known and was not accepted: %2 %3.</source>
        <translation>Der Host-Schlüssel von %1 ist nicht bekannt und wurde nicht akzeptiert: %2 %3.</translation>
    </message>
    <message>
        <source>Compare it with `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` on the host&apos;s console, then accept it, or add it to %1 with ssh-keyscan.</source>
        <translation>Vergleichen Sie ihn mit `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub` auf der Konsole des Hosts, und akzeptieren Sie ihn dann, oder tragen Sie ihn mit ssh-keyscan in %1 ein.</translation>
    </message>
    <message>
        <source>The host key of %1 could not be held against %2.</source>
        <translation>Der Host-Schlüssel von %1 ließ sich nicht mit %2 vergleichen.</translation>
    </message>
    <message>
        <source>Is the file readable for you?</source>
        <translation>Ist die Datei für Sie lesbar?</translation>
    </message>
    <message>
        <source>%1 cannot be reached: its jump host %2 did not let us through.</source>
        <translation>%1 ist nicht zu erreichen: Der Sprung-Host %2 hat uns nicht durchgelassen.</translation>
    </message>
    <message>
        <source>Try `ssh -J %1 %2@%3 -p %4` in a terminal. The jump host&apos;s key must be in ~/.ssh/authorized_keys there, and a key with a passphrase must be loaded (`ssh-add`): no questions are asked for a jump host.</source>
        <translation>Probieren Sie `ssh -J %1 %2@%3 -p %4` in einem Terminal. Der Schlüssel für den Sprung-Host muss dort in ~/.ssh/authorized_keys stehen, und ein Schlüssel mit Passphrase muss geladen sein (`ssh-add`): Für einen Sprung-Host wird nichts abgefragt.</translation>
    </message>
    <message>
        <source>No descriptor is left for the connection to %1.</source>
        <translation>Für die Verbindung zu %1 ist kein Dateideskriptor mehr frei.</translation>
    </message>
    <message>
        <source>no answer in time</source>
        <translation>keine rechtzeitige Antwort</translation>
    </message>
    <message>
        <source>There is no account %1 on %2.</source>
        <translation>Auf %2 gibt es kein Konto %1.</translation>
    </message>
    <message>
        <source>The package that makes it is perhaps not installed yet.</source>
        <translation>Das Paket, das es anlegt, ist vielleicht noch nicht installiert.</translation>
    </message>
    <message>
        <source>Let the account in as root, or add a rule on the host: `echo &apos;%1 ALL=(ALL) NOPASSWD: ALL&apos; &gt; /etc/sudoers.d/howdah`.</source>
        <translation>Lassen Sie die Anmeldung als root zu, oder ergänzen Sie auf dem Host eine Regel: `echo &apos;%1 ALL=(ALL) NOPASSWD: ALL&apos; &gt; /etc/sudoers.d/howdah`.</translation>
    </message>
    <message>
        <source>Add `Defaults:%1 !requiretty` to the host&apos;s sudoers.</source>
        <translation>Ergänzen Sie `Defaults:%1 !requiretty` in den sudoers des Hosts.</translation>
    </message>
    <message>
        <source>There is no sudo on %1, and %2 is not root.</source>
        <translation>Auf %1 gibt es kein sudo, und %2 ist nicht root.</translation>
    </message>
    <message>
        <source>Install sudo on the host, or log in as root.</source>
        <translation>Installieren Sie sudo auf dem Host, oder melden Sie sich als root an.</translation>
    </message>
    <message>
        <source>%1 may not use sudo to become %2 on %3.</source>
        <translation>%1 darf auf %3 nicht mit sudo zu %2 werden.</translation>
    </message>
    <message>
        <source>%1 does not say which account it logs in to (`id -u`).</source>
        <translation>%1 sagt nicht, mit welchem Konto die Anmeldung dort läuft (`id -u`).</translation>
    </message>
    <message>
        <source>Does the account have a POSIX login shell?</source>
        <translation>Hat das Konto eine POSIX-Login-Shell?</translation>
    </message>
    <message>
        <source>Run again and answer the question, or add a NOPASSWD rule for %1 on the host.</source>
        <translation>Starten Sie erneut und beantworten Sie die Frage, oder ergänzen Sie auf dem Host eine NOPASSWD-Regel für %1.</translation>
    </message>
    <message>
        <source>Try the password with `sudo -k; sudo true` on the host.</source>
        <translation>Probieren Sie das Passwort auf dem Host mit `sudo -k; sudo true`.</translation>
    </message>
    <message>
        <source>libssh cannot make a session for %1.</source>
        <translation>libssh kann für %1 keine Sitzung anlegen.</translation>
    </message>
    <message>
        <source>%1 and this program could not agree on how to talk.</source>
        <translation>%1 und dieses Programm konnten sich auf kein gemeinsames Verfahren einigen.</translation>
    </message>
    <message>
        <source>Compare the algorithms that the host&apos;s sshd_config and your ~/.ssh/config allow.</source>
        <translation>Vergleichen Sie die Algorithmen, die die sshd_config des Hosts und Ihre ~/.ssh/config erlauben.</translation>
    </message>
    <message>
        <source>The name %1 of %2 could not be looked up within %3 s.</source>
        <translation>Der Name %1 von %2 ließ sich nicht innerhalb von %3 s auflösen.</translation>
    </message>
    <message>
        <source>Does this computer reach its name server? An IP address in the project avoids it.</source>
        <translation>Erreicht dieser Rechner seinen Nameserver? Mit einer IP-Adresse im Projekt geht es ohne.</translation>
    </message>
    <message>
        <source>The address of %1 is not known: %2 (%3).</source>
        <translation>Die Adresse von %1 ist nicht bekannt: %2 (%3).</translation>
    </message>
    <message>
        <source>Correct the address, add the name to DNS, /etc/hosts or ~/.ssh/config, or use the IP address.</source>
        <translation>Berichtigen Sie die Adresse, tragen Sie den Namen in DNS, /etc/hosts oder ~/.ssh/config ein, oder nehmen Sie die IP-Adresse.</translation>
    </message>
    <message>
        <source>%1 refuses connections.</source>
        <translation>%1 lehnt Verbindungen ab.</translation>
    </message>
    <message>
        <source>Is sshd running there (`systemctl status ssh` on its console), and is %1 its port?</source>
        <translation>Läuft sshd dort (`systemctl status ssh` auf der Konsole), und ist %1 sein Port?</translation>
    </message>
    <message>
        <source>There is no route to %1: %2.</source>
        <translation>Es gibt keine Route zu %1: %2.</translation>
    </message>
    <message>
        <source>Is the host on, is this computer in the right network (VPN?), or is a jump host needed?</source>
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
        <source>The host seems to be in FIPS mode, which takes no Ed25519 key. Make another one (`ssh-keygen -t ecdsa`), add it to ~/.ssh/authorized_keys of %1 there, and name it in the project.</source>
        <translation>Der Host scheint im FIPS-Modus zu laufen, der keinen Ed25519-Schlüssel annimmt. Erzeugen Sie einen anderen (`ssh-keygen -t ecdsa`), tragen Sie ihn dort in ~/.ssh/authorized_keys von %1 ein, und nennen Sie ihn im Projekt.</translation>
    </message>
    <message>
        <source>sudo on %1 wants a terminal for %2 (requiretty).</source>
        <translation>sudo auf %1 verlangt für %2 ein Terminal (requiretty).</translation>
    </message>
    <message>
        <source>sudo on %1 wants the password of %2, and it was not given.</source>
        <translation>sudo auf %1 verlangt das Passwort von %2, und es wurde nicht angegeben.</translation>
    </message>
    <message>
        <source>sudo on %1 does not accept the password of %2.</source>
        <translation>sudo auf %1 nimmt das Passwort von %2 nicht an.</translation>
    </message>
    <message>
        <source>sudo password of %1</source>
        <translation>sudo-Passwort von %1</translation>
    </message>
    <message>
        <source>Either the host was installed anew or somebody stands in between. Compare on the host&apos;s console: `ssh-keygen -lf /etc/ssh/ssh_host_ed25519_key.pub`. If that prints the new fingerprint, the host is genuine; only then remove the old key: `ssh-keygen -f %1 -R &apos;%2&apos;`.</source>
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
        <source>password of Patroni&apos;s REST API</source>
        <translation>Passwort von Patronis REST-API</translation>
    </message>
    <message>
        <source>password of the database owner %1</source>
        <translation>Passwort des Datenbankbesitzers %1</translation>
    </message>
    <message>
        <source>S3 access key of bucket %1</source>
        <translation>Zugriffsschlüssel für das S3-Bucket %1</translation>
    </message>
    <message>
        <source>S3 secret key of bucket %1</source>
        <translation>geheimer Schlüssel für das S3-Bucket %1</translation>
    </message>
    <message>
        <source>passphrase of the backup repository</source>
        <translation>Passphrase des Backup-Repositorys</translation>
    </message>
    <message>
        <source>password of %1 on HAProxy&apos;s statistics page</source>
        <translation>Passwort von %1 auf HAProxys Statistikseite</translation>
    </message>
    <message>
        <source>password of %1 at the package repository</source>
        <translation>Passwort von %1 an der Paketquelle</translation>
    </message>
</context>
<context>
    <name>howdah::Resource</name>
    <message>
        <source>Copy %1 files with packages (%2) from this computer</source>
        <translation>%1 Dateien mit Paketen (%2) von diesem Rechner kopieren</translation>
    </message>
    <message>
        <source>%1 on %2 is a symbolic link to %3</source>
        <translation>%1 auf %2 ist ein symbolischer Link auf %3</translation>
    </message>
    <message>
        <source>name that directory itself in the project, or make %1 a directory</source>
        <translation>nennen Sie im Projekt dieses Verzeichnis selbst, oder machen Sie %1 zu einem Verzeichnis</translation>
    </message>
    <message>
        <source>%1 on %2 cannot be looked at: %3</source>
        <translation>%1 auf %2 lässt sich nicht einsehen: %3</translation>
    </message>
    <message>
        <source>make it accessible to root and plan again</source>
        <translation>machen Sie es für root zugänglich, und planen Sie erneut</translation>
    </message>
    <message>
        <source>%1 on %2 is a file, not a directory</source>
        <translation>%1 auf %2 ist eine Datei, kein Verzeichnis</translation>
    </message>
    <message>
        <source>move it away and plan again</source>
        <translation>legen Sie es beiseite, und planen Sie erneut</translation>
    </message>
    <message>
        <source>Create %1 (%2, %3)</source>
        <translation>%1 anlegen (%2, %3)</translation>
    </message>
    <message>
        <source>Give %1 to %2:%3, mode %4</source>
        <translation>%1 an %2:%3 übergeben, Modus %4</translation>
    </message>
    <message>
        <source>(%1 bytes that are no text)
</source>
        <translation>(%1 Bytes, die kein Text sind)
</translation>
    </message>
    <message>
        <source>%1 on %2 is no regular file, so it cannot be written</source>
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
        <source>let in %1</source>
        <translation>%1 hereinlassen</translation>
    </message>
    <message>
        <source>remove the rules of %1</source>
        <translation>die Regeln für %1 entfernen</translation>
    </message>
    <message>
        <source>firewalld on %1 holds rules that are not permanent, and the reload that its new policy needs would lose them</source>
        <translation>firewalld auf %1 hat Regeln, die nicht permanent sind; beim Neuladen, das die neue Policy braucht, gingen sie verloren</translation>
    </message>
    <message>
        <source>keep them with firewall-cmd --runtime-to-permanent or drop them with firewall-cmd --reload; or set security.firewall to leave and let in %1</source>
        <translation>behalten Sie sie mit firewall-cmd --runtime-to-permanent, oder verwerfen Sie sie mit firewall-cmd --reload; oder setzen Sie security.firewall auf leave und lassen Sie selbst herein: %1</translation>
    </message>
    <message>
        <source>firewalld: let in %1</source>
        <translation>firewalld: %1 hereinlassen</translation>
    </message>
    <message>
        <source>“%1”</source>
        <translation>„%1“</translation>
    </message>
    <message>
        <source>%1 on it</source>
        <translation>darauf %1</translation>
    </message>
    <message>
        <source>mounted at %1</source>
        <translation>eingehängt unter %1</translation>
    </message>
    <message>
        <source>there is no blank device on this host</source>
        <translation>auf diesem Host gibt es kein leeres Gerät</translation>
    </message>
    <message>
        <source>blank devices there: %1</source>
        <translation>leere Geräte dort: %1</translation>
    </message>
    <message>
        <source>%1 on %2 is in use: %3 is mounted there, not %4</source>
        <translation>%1 auf %2 ist belegt: Dort ist %3 eingehängt, nicht %4</translation>
    </message>
    <message>
        <source>choose another mount point, or set disks.mode to ownership</source>
        <translation>wählen Sie einen anderen Einhängepunkt, oder setzen Sie disks.mode auf ownership</translation>
    </message>
    <message>
        <source>%1 on %2 is already mounted at %3 with a filesystem that Howdah did not make (%4)</source>
        <translation>%1 auf %2 ist schon unter %3 eingehängt, mit einem Dateisystem, das Howdah nicht angelegt hat (%4)</translation>
    </message>
    <message>
        <source>to use it as it is, set disks.mode to ownership</source>
        <translation>um es so zu nutzen, wie es ist, setzen Sie disks.mode auf ownership</translation>
    </message>
    <message>
        <source>%1 on %2 is not empty: mounting there would hide what is in it</source>
        <translation>%1 auf %2 ist nicht leer: Dort etwas einzuhängen würde den Inhalt verdecken</translation>
    </message>
    <message>
        <source>move its content away, or choose another mount point</source>
        <translation>schaffen Sie den Inhalt weg, oder wählen Sie einen anderen Einhängepunkt</translation>
    </message>
    <message>
        <source>%1 on %2 is no directory, so nothing can be mounted there</source>
        <translation>%1 auf %2 ist kein Verzeichnis, daher lässt sich dort nichts einhängen</translation>
    </message>
    <message>
        <source>move it away, or choose another mount point</source>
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
        <source>%1 on %2 could not be read, so nobody knows what it carries</source>
        <translation>%1 auf %2 ließ sich nicht lesen, daher weiß niemand, was darauf liegt</translation>
    </message>
    <message>
        <source>look at the kernel&apos;s log of that host (dmesg), or choose another device</source>
        <translation>sehen Sie in das Kernel-Log dieses Hosts (dmesg), oder wählen Sie ein anderes Gerät</translation>
    </message>
    <message>
        <source>%1 on %2 is in use (mounted at %3), so it is not formatted</source>
        <translation>%1 auf %2 ist in Gebrauch (eingehängt unter %3) und wird daher nicht formatiert</translation>
    </message>
    <message>
        <source>choose another device, or unmount it first</source>
        <translation>wählen Sie ein anderes Gerät, oder hängen Sie dieses zuerst aus</translation>
    </message>
    <message>
        <source>%1 on %2 is not blank (%3, %4), so it is not formatted</source>
        <translation>%1 auf %2 ist nicht leer (%3, %4) und wird daher nicht formatiert</translation>
    </message>
    <message>
        <source>choose another device; if its data may be lost, permit it in the project: disks: {allow_wipe: [{host: %1, device: %2}]}</source>
        <translation>wählen Sie ein anderes Gerät; dürfen seine Daten verloren gehen, erlauben Sie es im Projekt: disks: {allow_wipe: [{host: %1, device: %2}]}</translation>
    </message>
    <message>
        <source>everything on %1 of %2 (%3, %4%5)</source>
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
        <source>permitted as</source>
        <translation>erlaubt als</translation>
    </message>
    <message>
        <source>%1 has no block device %2 for %3</source>
        <translation>%1 hat kein Blockgerät %2 für %3</translation>
    </message>
    <message>
        <source>/etc/fstab on %1 is no regular file that can be read, so no line can be added to it</source>
        <translation>/etc/fstab auf %1 ist keine lesbare reguläre Datei, daher lässt sich keine Zeile hinzufügen</translation>
    </message>
    <message>
        <source>make it a regular file, or mount %1 yourself and set disks.mode to ownership</source>
        <translation>machen Sie eine reguläre Datei daraus, oder hängen Sie %1 selbst ein und setzen Sie disks.mode auf ownership</translation>
    </message>
    <message>
        <source>Mount %1 at %2 at every boot</source>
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
        <source>nftables: let in %1</source>
        <translation>nftables: %1 hereinlassen</translation>
    </message>
    <message>
        <source>%1 has no package manager that Howdah knows</source>
        <translation>%1 hat keine Paketverwaltung, die Howdah kennt</translation>
    </message>
    <message>
        <source>known are apt-get and dnf</source>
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
        <source>%1 on %2 is masked: somebody decided that it must not run</source>
        <translation>%1 auf %2 ist maskiert: Jemand hat entschieden, dass es nicht laufen darf</translation>
    </message>
    <message>
        <source>systemctl unmask %1, if that is no longer so</source>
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
        <source>read again</source>
        <translation>neu einlesen</translation>
    </message>
    <message>
        <source>Stop and disable %1: %2</source>
        <translation>%1 anhalten und deaktivieren: %2</translation>
    </message>
    <message>
        <source>apt-get install --no-install-recommends -- %1
(from %2 alone; services are held back by policy-rc.d while this runs)</source>
        <translation>apt-get install --no-install-recommends -- %1
(allein aus %2; policy-rc.d hält währenddessen die Dienste zurück)</translation>
    </message>
    <message>
        <source>apt-get update
apt-get install --no-install-recommends -- %1
(services are held back by policy-rc.d while this runs)</source>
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
        <source> if %1 accepts it</source>
        <translation>, falls %1 die Datei annimmt</translation>
    </message>
    <message>
        <source>firewall-cmd --reload
(only if all that it holds is permanent)</source>
        <translation>firewall-cmd --reload
(nur wenn alles, was sie enthält, dauerhaft ist)</translation>
    </message>
    <message>
        <source>mkfs.%1 (UUID %2) %3, after one more look that it is blank</source>
        <translation>mkfs.%1 (UUID %2) %3, nach erneuter Prüfung, dass das Gerät leer ist</translation>
    </message>
    <message>
        <source>wipefs -a %3
mkfs.%1 (UUID %2) %3, after one more look that it is not in use</source>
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
        <source>The connection to %1 was lost and could not be made anew within %2 s: %3</source>
        <translation>Die Verbindung zu %1 ging verloren und ließ sich innerhalb von %2 s nicht neu aufbauen: %3</translation>
    </message>
    <message>
        <source>Bring the host or the network back, then run again: what is done stays done.</source>
        <translation>Bringen Sie den Host oder das Netz zurück, und starten Sie den Lauf dann erneut: Was getan ist, bleibt getan.</translation>
    </message>
    <message>
        <source>The connection to %1 was lost %2 times during the same command: %3</source>
        <translation>Die Verbindung zu %1 ging während desselben Befehls %2-mal verloren: %3</translation>
    </message>
    <message>
        <source>Look for what cuts the connection (firewall, sshd, memory), then run again.</source>
        <translation>Suchen Sie, was die Verbindung trennt (Firewall, sshd, Speicher), und starten Sie dann erneut.</translation>
    </message>
    <message>
        <source>%1 runs the same command since %2; attached to it</source>
        <translation>%1 führt seit %2 denselben Befehl aus; daran angehängt</translation>
    </message>
    <message>
        <source>%1 vanished from %2 %3 times while nobody could look</source>
        <translation>%1 ist %3-mal von %2 verschwunden, während niemand nachsehen konnte</translation>
    </message>
    <message>
        <source>Find out what restarts the host or stops the unit: journalctl -u %1</source>
        <translation>Finden Sie heraus, was den Host neu startet oder die Unit anhält: journalctl -u %1</translation>
    </message>
    <message>
        <source>%1 could not be started on %2: the script that starts it ended with status %3</source>
        <translation>%1 ließ sich auf %2 nicht starten: Das Skript dafür endete mit Status %3</translation>
    </message>
    <message>
        <source>The host needs systemd 252 or later, flock, and room below %1.</source>
        <translation>Der Host braucht systemd 252 oder neuer, flock und Platz unter %1.</translation>
    </message>
    <message>
        <source>%1 on %2 has been running another command since %3; it was left alone</source>
        <translation>%1 auf %2 führt seit %3 einen anderen Befehl aus und blieb unangetastet</translation>
    </message>
    <message>
        <source>Wait for its end and run again, or end it on the host: systemctl stop %1</source>
        <translation>Warten Sie das Ende ab und starten Sie erneut, oder beenden Sie es auf dem Host: systemctl stop %1</translation>
    </message>
    <message>
        <source>systemd on %1 would not start %2</source>
        <translation>systemd auf %1 wollte %2 nicht starten</translation>
    </message>
    <message>
        <source>The script that follows %1 on %2 ended early, with status %3</source>
        <translation>Das Skript, das %1 auf %2 verfolgt, endete vorzeitig, mit Status %3</translation>
    </message>
    <message>
        <source>%1 on %2 was stopped by somebody else</source>
        <translation>%1 auf %2 wurde von jemand anderem angehalten</translation>
    </message>
    <message>
        <source>Ask who else works on this host, then run again.</source>
        <translation>Fragen Sie, wer sonst an diesem Host arbeitet, und starten Sie den Lauf dann erneut.</translation>
    </message>
    <message>
        <source>It was ended after its limit of %1 s</source>
        <translation>Der Befehl wurde nach seiner Frist von %1 s beendet</translation>
    </message>
    <message>
        <source>The kernel of %1 killed it because memory ran out</source>
        <translation>Der Kernel von %1 hat den Befehl beendet, weil der Speicher ausging</translation>
    </message>
    <message>
        <source>Give the host more memory, or stop what uses it.</source>
        <translation>Geben Sie dem Host mehr Speicher, oder halten Sie an, was ihn verbraucht.</translation>
    </message>
    <message>
        <source>%1 could not be ended and may still run; on the host: systemctl stop %1</source>
        <translation>%1 ließ sich nicht beenden und läuft womöglich noch; auf dem Host: systemctl stop %1</translation>
    </message>
    <message>
        <source>The command goes on there as %1. When the host answers again, run again: it is attached to.</source>
        <translation>Der Befehl läuft dort als %1 weiter. Sobald der Host wieder antwortet, starten Sie den Lauf erneut: Er hängt sich daran an.</translation>
    </message>
    <message>
        <source>“%1” cannot name a systemd unit</source>
        <translation>„%1“ taugt nicht als Name einer systemd-Unit</translation>
    </message>
    <message>
        <source>A detached command takes no input (%1)</source>
        <translation>Ein abgekoppelter Befehl nimmt keine Eingabe an (%1)</translation>
    </message>
    <message>
        <source>The plan is blocked, nothing was run: %1</source>
        <translation>Der Plan ist blockiert, nichts wurde ausgeführt: %1</translation>
    </message>
    <message>
        <source>There is no connection to %1, which the plan needs.</source>
        <translation>Es gibt keine Verbindung zu %1, und der Plan braucht sie.</translation>
    </message>
    <message>
        <source>it answered with the old boot id</source>
        <translation>er antwortete mit der alten Boot-ID</translation>
    </message>
    <message>
        <source>it has not gone down</source>
        <translation>er ist nicht heruntergefahren</translation>
    </message>
    <message>
        <source>%1 was told to restart and was not back within %2 s; seen last: %3</source>
        <translation>%1 sollte neu starten und war nach %2 s nicht zurück; zuletzt gesehen: %3</translation>
    </message>
    <message>
        <source>Look at the host&apos;s console. When it is up, run again.</source>
        <translation>Sehen Sie auf die Konsole des Hosts. Ist er wieder da, starten Sie den Lauf erneut.</translation>
    </message>
    <message>
        <source>The boot id of %1 could not be read</source>
        <translation>Die Boot-ID von %1 war nicht lesbar</translation>
    </message>
    <message>
        <source>%1 is being changed by another Howdah that does not say who it is</source>
        <translation>%1 wird gerade von einem anderen Howdah geändert, das nicht sagt, wer es ist</translation>
    </message>
    <message>
        <source>Run again in a moment; on the host, `fuser -v /run/howdah/run.lock` names the process that holds it.</source>
        <translation>Starten Sie den Lauf gleich noch einmal; auf dem Host nennt `fuser -v /run/howdah/run.lock` den Prozess, der die Sperre hält.</translation>
    </message>
    <message>
        <source>%1 is taken: %2@%3 %4 there since %5 (process %6 of that computer)</source>
        <translation>%1 ist belegt: %2@%3 %4 dort seit %5 (Prozess %6 auf jenem Rechner)</translation>
    </message>
    <message>
        <source>Nothing was changed. Wait for its end, or ask %1. If that computer is gone for good, free the host: `sudo kill %2` on %3, then run again.</source>
        <translation>Nichts wurde geändert. Warten Sie das Ende ab, oder fragen Sie %1. Ist jener Rechner für immer weg, geben Sie den Host frei: `sudo kill %2` auf %3, und starten Sie den Lauf dann erneut.</translation>
    </message>
    <message>
        <source>%1 cannot be kept from being changed by two at once</source>
        <translation>%1 lässt sich nicht davor schützen, von zweien zugleich geändert zu werden</translation>
    </message>
    <message>
        <source>The host needs flock, tail and a writable %1.</source>
        <translation>Der Host braucht flock, tail und ein beschreibbares %1.</translation>
    </message>
    <message>
        <source>taken over from a run that ended early: %1@%2, since %3</source>
        <translation>übernommen von einem Lauf, der vorzeitig endete: %1@%2, seit %3</translation>
    </message>
    <message>
        <source>%1 of an earlier run still runs here</source>
        <translation>%1 aus einem früheren Lauf läuft hier noch</translation>
    </message>
    <message>
        <source>%1 could not be written</source>
        <translation>%1 ließ sich nicht schreiben</translation>
    </message>
    <message>
        <source>This computer marks there which runs live; make the folder writable.</source>
        <translation>Dort vermerkt dieser Rechner, welche Läufe aktiv sind; machen Sie das Verzeichnis beschreibbar.</translation>
    </message>
    <message>
        <source>the cluster to choose its leader</source>
        <translation>die Wahl des Leaders im Cluster</translation>
    </message>
    <message>
        <source>%1 on %2 to answer</source>
        <translation>eine Antwort von %1 auf %2</translation>
    </message>
    <message>
        <source>was ended by signal %1</source>
        <translation>wurde durch Signal %1 beendet</translation>
    </message>
    <message>
        <source>ended with status %1</source>
        <translation>endete mit Status %1</translation>
    </message>
    <message>
        <source>%1 on %2 was stopped</source>
        <translation>%1 auf %2 wurde angehalten</translation>
    </message>
    <message>
        <source>The cause could not be looked up: %1</source>
        <translation>Die Ursache ließ sich nicht ermitteln: %1</translation>
    </message>
    <message>
        <source>%1 on %2: “%3” %4</source>
        <translation>%1 auf %2: „%3“ %4</translation>
    </message>
    <message>
        <source>%1 on %2: %3</source>
        <translation>%1 auf %2: %3</translation>
    </message>
    <message>
        <source>Write 02:00 for the next night, or 2026-05-01 02:00.</source>
        <translation>Schreiben Sie 02:00 für die nächste Nacht, oder 2026-05-01 02:00.</translation>
    </message>
    <message>
        <source>“%1” is no time</source>
        <translation>„%1“ ist keine Zeit</translation>
    </message>
    <message>
        <source>%1 is not after %2</source>
        <translation>%1 liegt nicht nach %2</translation>
    </message>
    <message>
        <source>stopped before the update began; nothing was changed</source>
        <translation>angehalten, bevor das Update begann; nichts wurde geändert</translation>
    </message>
    <message>
        <source>The update was to begin at %1, and that is too long ago; nothing was changed</source>
        <translation>Das Update sollte %1 beginnen, und das ist zu lange her; nichts wurde geändert</translation>
    </message>
    <message>
        <source>Has this computer slept? Choose another time, on one that stays awake.</source>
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
        <source>The run&apos;s journal %1 cannot be written: %2</source>
        <translation>Das Journal %1 des Laufs lässt sich nicht schreiben: %2</translation>
    </message>
    <message>
        <source>The run&apos;s journal %1 ends early: %2</source>
        <translation>Das Journal %1 des Laufs endet vorzeitig: %2</translation>
    </message>
    <message>
        <source>The run&apos;s journal %1 cannot be read: %2</source>
        <translation>Das Journal %1 des Laufs lässt sich nicht lesen: %2</translation>
    </message>
    <message>
        <source>status %1 on %2</source>
        <translation>Status %1 auf %2</translation>
    </message>
    <message>
        <source>take the host for this run</source>
        <translation>den Host für diesen Lauf belegen</translation>
    </message>
    <message>
        <source>give the host back</source>
        <translation>den Host freigeben</translation>
    </message>
    <message>
        <source>it said nothing</source>
        <translation>keine Antwort</translation>
    </message>
    <message>
        <source>Patroni has yet to answer</source>
        <translation>Patroni antwortet noch nicht</translation>
    </message>
    <message>
        <source>The cluster&apos;s data are being copied</source>
        <translation>Die Daten des Clusters werden kopiert</translation>
    </message>
    <message>
        <source>%1 MiB of the cluster&apos;s data are copied</source>
        <translation>%1 MiB der Daten des Clusters sind kopiert</translation>
    </message>
    <message>
        <source>PostgreSQL is being initialized</source>
        <translation>PostgreSQL wird initialisiert</translation>
    </message>
    <message>
        <source>PostgreSQL starts, and lets no clients in yet</source>
        <translation>PostgreSQL startet und lässt noch keine Clients ein</translation>
    </message>
    <message>
        <source>PostgreSQL runs, and has yet to take its role</source>
        <translation>PostgreSQL läuft und hat seine Rolle noch nicht übernommen</translation>
    </message>
    <message>
        <source>No member has taken the lead yet</source>
        <translation>Noch führt kein Mitglied</translation>
    </message>
    <message>
        <source>PostgreSQL&apos;s state is “%1”</source>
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
        <source>Restored backup %1 along timeline %2. Last replayed commit: %3.</source>
        <translation>Backup %1 wurde entlang Timeline %2 wiederhergestellt. Letzter nachgespielter Commit: %3.</translation>
    </message>
    <message>
        <source>Every database opens.</source>
        <translation>Jede Datenbank lässt sich öffnen.</translation>
    </message>
    <message>
        <source>These databases do not open: %1.</source>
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
        <source>The next steps cannot be cancelled.</source>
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
        <source>The secrets of this project are in the keychain, and none answers on this desktop.</source>
        <translation>Die Geheimnisse dieses Projekts liegen im Schlüsselbund, und auf diesem Desktop antwortet keiner.</translation>
    </message>
    <message>
        <source>Log in to the desktop or start the keychain, then try again.</source>
        <translation>Melden Sie sich am Desktop an, oder starten Sie den Schlüsselbund, und versuchen Sie es dann noch einmal.</translation>
    </message>
    <message>
        <source>The secrets file %1 cannot be read: %2.</source>
        <translation>Die Datei %1 mit den Geheimnissen ist nicht lesbar: %2.</translation>
    </message>
    <message>
        <source>The secrets file %1 is open to other accounts of this computer, so it is not used.</source>
        <translation>Die Datei %1 mit den Geheimnissen steht anderen Konten dieses Rechners offen und wird deshalb nicht verwendet.</translation>
    </message>
    <message>
        <source>`chmod 600 %1`; and change the secrets if somebody may have read them.</source>
        <translation>`chmod 600 %1`; und ändern Sie die Geheimnisse, falls jemand sie gelesen haben könnte.</translation>
    </message>
    <message>
        <source>it gave no answer</source>
        <translation>er hat nicht geantwortet</translation>
    </message>
    <message>
        <source>The keychain cannot be used: %1.</source>
        <translation>Der Schlüsselbund ist nicht verwendbar: %1.</translation>
    </message>
    <message>
        <source>it is locked</source>
        <translation>er ist gesperrt</translation>
    </message>
    <message>
        <source>Unlock it (log in to the desktop, or gnome-keyring-daemon/KWallet), or keep the secrets in a file of mode 0600: `--secrets FILE`.</source>
        <translation>Entsperren Sie ihn (am Desktop anmelden, oder gnome-keyring-daemon/KWallet), oder legen Sie die Geheimnisse in eine Datei mit Modus 0600: `--secrets FILE`.</translation>
    </message>
    <message>
        <source>The keychain&apos;s entry Howdah/%1</source>
        <translation>Der Eintrag Howdah/%1 im Schlüsselbund</translation>
    </message>
    <message>
        <source>The secrets file %1 cannot be written: %2.</source>
        <translation>Die Datei %1 mit den Geheimnissen lässt sich nicht schreiben: %2.</translation>
    </message>
    <message>
        <source>Its folder must exist and be writable for you.</source>
        <translation>Ihr Verzeichnis muss vorhanden und für Sie beschreibbar sein.</translation>
    </message>
    <message>
        <source>The key of the secrets cannot be made: %1 MiB of memory are needed for a moment.</source>
        <translation>Der Schlüssel der Geheimnisse lässt sich nicht erzeugen: Dafür sind kurz %1 MiB Speicher nötig.</translation>
    </message>
    <message>
        <source>Close other programs and try again.</source>
        <translation>Schließen Sie andere Programme, und versuchen Sie es noch einmal.</translation>
    </message>
    <message>
        <source>The sealed secrets in %1 are damaged or were changed.</source>
        <translation>Die versiegelten Geheimnisse in %1 sind beschädigt oder wurden verändert.</translation>
    </message>
    <message>
        <source>Restore the file from a backup; nothing was written to it.</source>
        <translation>Stellen Sie die Datei aus einem Backup wieder her; es wurde nichts in sie geschrieben.</translation>
    </message>
    <message>
        <source>The encryption library does not start.</source>
        <translation>Die Bibliothek für die Verschlüsselung startet nicht.</translation>
    </message>
    <message>
        <source>The sealed secrets in %1 are of a newer Howdah.</source>
        <translation>Die versiegelten Geheimnisse in %1 stammen von einem neueren Howdah.</translation>
    </message>
    <message>
        <source>Update Howdah to open them; nothing was changed.</source>
        <translation>Aktualisieren Sie Howdah, um sie zu öffnen; nichts wurde geändert.</translation>
    </message>
    <message>
        <source>The passphrase does not open the secrets.</source>
        <translation>Die Passphrase öffnet die Geheimnisse nicht.</translation>
    </message>
    <message>
        <source>Try again, or go on without secrets.</source>
        <translation>Versuchen Sie es noch einmal, oder fahren Sie ohne Geheimnisse fort.</translation>
    </message>
    <message>
        <source>The secrets are not stored yet: no passphrase was chosen.</source>
        <translation>Die Geheimnisse sind noch nicht gespeichert: Es wurde keine Passphrase gewählt.</translation>
    </message>
    <message>
        <source>Choose the passphrase that they are sealed with.</source>
        <translation>Wählen Sie die Passphrase, mit der sie versiegelt werden.</translation>
    </message>
    <message>
        <source>The secrets are sealed with a passphrase.</source>
        <translation>Die Geheimnisse sind mit einer Passphrase versiegelt.</translation>
    </message>
    <message>
        <source>Enter it, or go on without secrets.</source>
        <translation>Geben Sie sie ein, oder fahren Sie ohne Geheimnisse fort.</translation>
    </message>
    <message>
        <source>The secrets in %1 belong to another project (id %2 instead of %3).</source>
        <translation>Die Geheimnisse in %1 gehören zu einem anderen Projekt (Kennung %2 statt %3).</translation>
    </message>
    <message>
        <source>Put this project&apos;s own file back, from a backup if need be. Where the project was given a new id by hand, give it the old one again.</source>
        <translation>Legen Sie die eigene Datei dieses Projekts zurück, notfalls aus einem Backup. Hat das Projekt von Hand eine neue Kennung bekommen, geben Sie ihm wieder die alte.</translation>
    </message>
    <message>
        <source>Expected is one JSON object of names and texts: {&quot;backup/s3-key&quot;: &quot;…&quot;}.</source>
        <translation>Erwartet wird ein JSON-Objekt aus Namen und Texten: {&quot;backup/s3-key&quot;: &quot;…&quot;}.</translation>
    </message>
    <message>
        <source>%1 is no valid JSON: line %2, %3.</source>
        <translation>%1 ist kein gültiges JSON: Zeile %2, %3.</translation>
    </message>
    <message>
        <source>%1 holds no JSON object.</source>
        <translation>%1 enthält kein JSON-Objekt.</translation>
    </message>
    <message>
        <source>%1: the value of &quot;%2&quot; is no text.</source>
        <translation>%1: Der Wert von „%2“ ist kein Text.</translation>
    </message>
</context>
<context>
    <name>howdah::Settings</name>
    <message>
        <source>%1 is not known to the server</source>
        <translation>%1 ist dem Server nicht bekannt</translation>
    </message>
    <message>
        <source>%1 will be %2 after a restart instead of %3</source>
        <translation>%1 wird nach einem Neustart %2 sein statt %3</translation>
    </message>
    <message>
        <source>%1 is %2 instead of %3</source>
        <translation>%1 ist %2 statt %3</translation>
    </message>
    <message>
        <source>ALTER SYSTEM has set it there, in %1</source>
        <translation>ALTER SYSTEM hat es dort gesetzt, in %1</translation>
    </message>
    <message>
        <source>it takes effect with a restart</source>
        <translation>es wirkt erst nach einem Neustart</translation>
    </message>
    <message>
        <source>Patroni did not hand it to the server as it is written</source>
        <translation>Patroni hat es dem Server nicht so übergeben, wie es geschrieben steht</translation>
    </message>
    <message>
        <source>%1 is %2 there alone</source>
        <translation>%1 ist nur dort %2</translation>
    </message>
    <message>
        <source>ALTER SYSTEM has set it there; nobody can write with it</source>
        <translation>ALTER SYSTEM hat es dort gesetzt; damit kann niemand schreiben</translation>
    </message>
    <message>
        <source>ALTER SYSTEM has set it there; another leader goes without it</source>
        <translation>ALTER SYSTEM hat es dort gesetzt; ein anderer Leader hat es nicht</translation>
    </message>
</context>
<context>
    <name>howdah::Tls</name>
    <message>
        <source>this computer does not know the CA of cluster %1</source>
        <translation>dieser Rechner kennt die CA des Clusters %1 nicht</translation>
    </message>
    <message>
        <source>copy %1 from any of its hosts</source>
        <translation>kopieren Sie %1 von einem seiner Hosts</translation>
    </message>
    <message>
        <source>%1 is there already and is not overwritten</source>
        <translation>%1 ist schon vorhanden und wird nicht überschrieben</translation>
    </message>
    <message>
        <source>choose another name, or move it away</source>
        <translation>wählen Sie einen anderen Namen, oder verschieben Sie die vorhandene Datei</translation>
    </message>
    <message>
        <source>%1 cannot be written: %2</source>
        <translation>%1 lässt sich nicht schreiben: %2</translation>
    </message>
    <message>
        <source>the certificate &quot;%1&quot; could not be made</source>
        <translation>das Zertifikat „%1“ ließ sich nicht erzeugen</translation>
    </message>
    <message>
        <source>this is a fault of the cryptographic library on this computer</source>
        <translation>das ist ein Fehler der Kryptobibliothek auf diesem Rechner</translation>
    </message>
    <message>
        <source>what should be a CA&apos;s certificate is none</source>
        <translation>was ein CA-Zertifikat sein soll, ist keines</translation>
    </message>
    <message>
        <source>give the certificate of a CA, as PEM text</source>
        <translation>geben Sie das Zertifikat einer CA an, als PEM-Text</translation>
    </message>
    <message>
        <source>the CA&apos;s key cannot be read</source>
        <translation>der Schlüssel der CA ist nicht lesbar</translation>
    </message>
    <message>
        <source>give it as PEM text without a passphrase</source>
        <translation>geben Sie ihn als PEM-Text ohne Passphrase an</translation>
    </message>
    <message>
        <source>the CA&apos;s key does not belong to its certificate</source>
        <translation>der Schlüssel der CA gehört nicht zu ihrem Zertifikat</translation>
    </message>
    <message>
        <source>give the key that the CA&apos;s certificate was made for</source>
        <translation>geben Sie den Schlüssel an, für den das Zertifikat der CA ausgestellt wurde</translation>
    </message>
    <message>
        <source>certificates signed by this CA would not be trusted: %1</source>
        <translation>Zertifikaten, die diese CA signiert, würde nicht vertraut: %1</translation>
    </message>
    <message>
        <source>give a CA that is valid, in one file with those that vouch for it</source>
        <translation>geben Sie eine gültige CA an, in einer Datei mit denen, die für sie bürgen</translation>
    </message>
    <message>
        <source>this is no certificate</source>
        <translation>das ist kein Zertifikat</translation>
    </message>
    <message>
        <source>list of revoked certificates</source>
        <translation>Liste der gesperrten Zertifikate</translation>
    </message>
    <message>
        <source>%1, named by %2, cannot be read: %3</source>
        <translation>%1, in %2 genannt, ist nicht lesbar: %3</translation>
    </message>
    <message>
        <source>correct %1, or put the file there</source>
        <translation>berichtigen Sie %1, oder legen Sie die Datei dorthin</translation>
    </message>
    <message>
        <source>%1, and the key of the cluster&apos;s CA is not among the secrets</source>
        <translation>%1, und der Schlüssel der Cluster-CA ist nicht unter den Geheimnissen</translation>
    </message>
    <message>
        <source>put the key back as &quot;%1&quot; for this command; it may go again afterwards</source>
        <translation>legen Sie den Schlüssel für diesen Befehl wieder als „%1“ ab; danach darf er wieder weg</translation>
    </message>
    <message>
        <source>%1 needs a certificate</source>
        <translation>%1 braucht ein Zertifikat</translation>
    </message>
    <message>
        <source>the CA of cluster %1 is your own</source>
        <translation>die CA des Clusters %1 ist Ihre eigene</translation>
    </message>
    <message>
        <source>write the new CA&apos;s certificate behind the old one in %1 and deploy; then put it first, with its key in security.ca_key_file, and deploy; then take the old one out</source>
        <translation>schreiben Sie das Zertifikat der neuen CA in %1 hinter das alte, und rollen Sie aus; setzen Sie es dann an die erste Stelle, mit seinem Schlüssel in security.ca_key_file, und rollen Sie aus; nehmen Sie danach das alte heraus</translation>
    </message>
    <message>
        <source>the CA of cluster %1 cannot be changed</source>
        <translation>die CA des Clusters %1 lässt sich nicht ändern</translation>
    </message>
</context>
<context>
    <name>howdah::WhatIf</name>
    <message>
        <source>not reached</source>
        <translation>nicht erreicht</translation>
    </message>
    <message>
        <source>its state is &quot;%1&quot;</source>
        <translation>der Status ist „%1“</translation>
    </message>
    <message>
        <source>tag nofailover</source>
        <translation>Tag nofailover</translation>
    </message>
    <message>
        <source>it is not synchronous</source>
        <translation>es ist nicht synchron</translation>
    </message>
    <message>
        <source>more than maximum_lag_on_failover behind (%1)</source>
        <translation>weiter zurück als maximum_lag_on_failover (%1)</translation>
    </message>
    <message>
        <source>nothing is lost</source>
        <translation>nichts geht verloren</translation>
    </message>
    <message>
        <source>what is lost is not known</source>
        <translation>was verloren geht, ist nicht bekannt</translation>
    </message>
    <message>
        <source>the last writes</source>
        <translation>die letzten Schreibzugriffe</translation>
    </message>
    <message>
        <source>%1 may be lost</source>
        <translation>%1 können verloren gehen</translation>
    </message>
    <message>
        <source>etcd keeps %1 of the %2 votes that it needs</source>
        <translation>etcd behält %1 der nötigen %2 Stimmen</translation>
    </message>
    <message>
        <source>If %1 dies now: </source>
        <translation>Wenn %1 jetzt stirbt: </translation>
    </message>
    <message>
        <source>nobody leads. %1, so Patroni gives up leadership and writes stop until enough are back.</source>
        <translation>niemand führt. %1; Patroni gibt deshalb die Führung ab, und Schreibzugriffe ruhen, bis genug Stimmen zurück sind.</translation>
    </message>
    <message>
        <source>nobody takes over, because automatic failover is paused.</source>
        <translation>niemand übernimmt, denn der automatische Failover ist pausiert.</translation>
    </message>
    <message>
        <source>nobody takes over: no replica can.</source>
        <translation>niemand übernimmt: keine Replika kann es.</translation>
    </message>
    <message>
        <source>%1 takes over in about %2 to %3 s, %4.</source>
        <translation>%1 übernimmt in etwa %2 bis %3 s, %4.</translation>
    </message>
    <message>
        <source>clients go on through the other load balancers.</source>
        <translation>Clients arbeiten über die anderen Load-Balancer weiter.</translation>
    </message>
    <message>
        <source>clients cannot connect: there is no other load balancer. The cluster itself goes on.</source>
        <translation>Clients können sich nicht verbinden: es gibt keinen anderen Load-Balancer. Der Cluster selbst läuft weiter.</translation>
    </message>
    <message>
        <source>writes stop: strict synchronous mode wants a replica, and there is no other.</source>
        <translation>Schreibzugriffe ruhen: der strikt synchrone Modus verlangt eine Replika, und es gibt keine andere.</translation>
    </message>
    <message>
        <source>%1 goes on leading; its readers move to the other replicas.</source>
        <translation>%1 führt weiter; Lesende gehen zu den anderen Replikas.</translation>
    </message>
    <message>
        <source>%1 goes on leading, alone: the next loss has nobody to take over.</source>
        <translation>%1 führt weiter, allein: beim nächsten Ausfall kann niemand übernehmen.</translation>
    </message>
    <message>
        <source>the cluster goes on; %1.</source>
        <translation>der Cluster läuft weiter; %1.</translation>
    </message>
    <message>
        <source>it is on timeline %1, and lacks what was written on %2</source>
        <translation>er ist auf Timeline %1, und ihm fehlt, was auf %2 geschrieben wurde</translation>
    </message>
    <message>
        <source>Clients cannot connect: there is no other load balancer.</source>
        <translation>Clients können sich nicht verbinden: Es gibt keinen anderen Load-Balancer.</translation>
    </message>
    <message>
        <source>it has WAL of its own, and lacks what the leader wrote since</source>
        <translation>er hat eigenes WAL, und ihm fehlt, was der Leader seither schrieb</translation>
    </message>
    <message>
        <source>%1 takes over, because its WAL ends last, and rows that it never had are lost. Copy it anew before that.</source>
        <translation>%1 übernimmt, weil sein WAL am weitesten reicht, und Zeilen, die er nie hatte, sind verloren. Kopieren Sie ihn vorher neu.</translation>
    </message>
    <message>
        <source>%1 goes on leading while every member confirms it. %2, so nobody could take over.</source>
        <translation>%1 führt weiter, solange jedes Mitglied es bestätigt. %2, also könnte niemand übernehmen.</translation>
    </message>
    <message>
        <source>its lag of %1 and the last writes</source>
        <translation>%1 Rückstand und die letzten Schreibzugriffe</translation>
    </message>
</context>
<context>
    <name>howdah::WholeFile</name>
    <message>
        <source>%1 cannot be read: it is larger than the limit of %2</source>
        <translation>%1 kann nicht gelesen werden: Die Datei überschreitet die Grenze von %2</translation>
    </message>
    <message>
        <source>check that this is the right file</source>
        <translation>prüfen Sie, ob dies die richtige Datei ist</translation>
    </message>
    <message>
        <source>%1 cannot be read: %2</source>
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
        <source>cancelled while gathering facts from the hosts</source>
        <translation>beim Abfragen der Hosts abgebrochen</translation>
    </message>
    <message>
        <source>waiting for %1</source>
        <translation>wartet auf %1</translation>
    </message>
    <message>
        <source>%1 of %2 hosts did not answer</source>
        <translation>%1 von %2 Hosts haben nicht geantwortet</translation>
    </message>
    <message>
        <source>no host of cluster %1 answers, so its state is unknown</source>
        <translation>kein Host des Clusters %1 antwortet, daher ist sein Zustand unbekannt</translation>
    </message>
    <message>
        <source>cancelled while verifying the result</source>
        <translation>beim Prüfen des Ergebnisses abgebrochen</translation>
    </message>
    <message>
        <source>cluster %1 has no leader</source>
        <translation>Cluster %1 hat keinen Leader</translation>
    </message>
    <message>
        <source>Run howdahctl status for the cause, then deploy again.</source>
        <translation>Ermitteln Sie die Ursache mit howdahctl status, und rollen Sie dann erneut aus.</translation>
    </message>
    <message>
        <source>every host matches the project, but %1 is not healthy: %2</source>
        <translation>alle Hosts entsprechen dem Projekt, aber %1 ist nicht gesund: %2</translation>
    </message>
    <message>
        <source>every step ran, but the hosts are not as planned</source>
        <translation>alle Schritte sind gelaufen, aber die Hosts sind nicht im geplanten Zustand</translation>
    </message>
    <message>
        <source>Run it again. If the same steps remain, something on the hosts reverts them.</source>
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
        <source>Its project has security.tls: false.</source>
        <translation>In seinem Projekt steht security.tls: false.</translation>
    </message>
    <message>
        <source>no host &quot;%1&quot; has a certificate</source>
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
        <source>Step 1 of 3: every host trusts the new CA and the old one. Copy %1 from any host to the clients that verify the server, then run this again.</source>
        <translation>Schritt 1 von 3: Alle Hosts vertrauen der neuen und der alten CA. Kopieren Sie %1 von einem der Hosts auf die Clients, die den Server prüfen, und führen Sie dies dann erneut aus.</translation>
    </message>
    <message>
        <source>Step 2 of 3: all certificates are signed by the new CA. Run this again to stop trusting the old one.</source>
        <translation>Schritt 2 von 3: Alle Zertifikate sind von der neuen CA signiert. Führen Sie dies erneut aus, um der alten das Vertrauen zu entziehen.</translation>
    </message>
    <message>
        <source>Step 3 of 3: the old CA is no longer trusted.</source>
        <translation>Schritt 3 von 3: Der alten CA wird nicht mehr vertraut.</translation>
    </message>
    <message>
        <source>completing the interrupted rotation of %1 with the values that it stored; to change them again, rotate once more</source>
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
        <source>Give back</source>
        <translation>Rückgabe</translation>
    </message>
    <message>
        <source>No server is adopted. Nothing was changed.</source>
        <translation>Kein Server ist übernommen. Nichts wurde geändert.</translation>
    </message>
    <message>
        <source>every step ran, but the adoption is not completely undone</source>
        <translation>alle Schritte sind gelaufen, aber die Übernahme ist nicht vollständig rückgängig gemacht</translation>
    </message>
    <message>
        <source>The original servers are running again.</source>
        <translation>Die ursprünglichen Server laufen wieder.</translation>
    </message>
    <message>
        <source>etcd and HAProxy are still installed, and unused. A deployment would adopt the servers again.</source>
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
        <source>The host refused: %1</source>
        <translation>Der Host lehnte ab: %1</translation>
    </message>
    <message>
        <source>Patroni refused: %1</source>
        <translation>Patroni lehnt ab: %1</translation>
    </message>
    <message>
        <source>%1: not confirmed after %2 s</source>
        <translation>%1: nach %2 s nicht bestätigt</translation>
    </message>
    <message>
        <source>It may still complete. Check in Monitor or with howdahctl status.</source>
        <translation>Der Vorgang kann noch abgeschlossen werden. Prüfen Sie das im Monitor oder mit howdahctl status.</translation>
    </message>
    <message>
        <source>the cluster shows the result</source>
        <translation>der Cluster das Ergebnis zeigt</translation>
    </message>
    <message>
        <source>Patroni did not answer</source>
        <translation>Patroni hat nicht geantwortet</translation>
    </message>
    <message>
        <source>Switch over from %1</source>
        <translation>Führung von %1 abgeben</translation>
    </message>
    <message>
        <source>the leader is known; skip this unless it is %1</source>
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
        <source>%1 has become the leader, and this would interrupt it</source>
        <translation>%1 ist inzwischen der Leader und würde dadurch unterbrochen</translation>
    </message>
    <message>
        <source>Check the cluster, then try again.</source>
        <translation>Prüfen Sie den Cluster, und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>the cluster has a leader, and no new leader is restarted</source>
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
        <source>no member of %1 answers</source>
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
        <source>The cluster is paused. Resume it (howdahctl resume PROJECT), or name the leader (howdahctl failover PROJECT %1).</source>
        <translation>Der Cluster ist pausiert. Setzen Sie ihn fort (howdahctl resume PROJECT), oder bestimmen Sie den Leader (howdahctl failover PROJECT %1).</translation>
    </message>
    <message>
        <source>%1 may lack commits that only %2 has. Bring %2 back, and run howdahctl recover again. To give up those commits instead: howdahctl failover PROJECT %1</source>
        <translation>Auf %1 fehlen womöglich Commits, die nur %2 hat. Holen Sie %2 zurück, und führen Sie howdahctl recover erneut aus. Um diese Commits stattdessen aufzugeben: howdahctl failover PROJECT %1</translation>
    </message>
    <message>
        <source>See howdahctl logs PROJECT %1. If Patroni rejects it for its lag, or because it was not the synchronous standby, run howdahctl failover PROJECT %1.</source>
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
        <source>etcd has a quorum</source>
        <translation>etcd ein Quorum hat</translation>
    </message>
    <message>
        <source>does not answer</source>
        <translation>antwortet nicht</translation>
    </message>
    <message>
        <source>etcd has no quorum after 90 s</source>
        <translation>etcd hat nach 90 s kein Quorum</translation>
    </message>
    <message>
        <source>See howdahctl logs PROJECT HOST --of etcd. If a member&apos;s data is damaged, rename it (mv %1 %1.damaged) and run howdahctl recover again.</source>
        <translation>Siehe howdahctl logs PROJECT HOST --of etcd. Sind die Daten eines Mitglieds beschädigt, benennen Sie sie um (mv %1 %1.damaged), und führen Sie howdahctl recover erneut aus.</translation>
    </message>
    <message>
        <source>an etcd member is healthy, and continue on its host</source>
        <translation>ein etcd-Mitglied gesund ist, und auf dessen Host fortfahren</translation>
    </message>
    <message>
        <source>an etcd member is healthy; skip this step if %1 is one</source>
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
        <source>%1 is not the leader after %2 s</source>
        <translation>%1 ist nach %2 s nicht der Leader</translation>
    </message>
    <message>
        <source>%1 follows the leader</source>
        <translation>%1 dem Leader folgt</translation>
    </message>
    <message>
        <source>%1 is still being built; that continues by itself</source>
        <translation>%1 wird noch aufgebaut; das läuft von selbst weiter</translation>
    </message>
    <message>
        <source>%1 does not follow the leader yet: &quot;%2&quot;</source>
        <translation>%1 folgt dem Leader noch nicht: „%2“</translation>
    </message>
    <message>
        <source>Patroni keeps trying. Check with howdahctl status.</source>
        <translation>Patroni versucht es weiter. Prüfen Sie das mit howdahctl status.</translation>
    </message>
    <message>
        <source>all members answer, with the same leader and timeline</source>
        <translation>alle Mitglieder antworten, mit demselben Leader und derselben Timeline</translation>
    </message>
    <message>
        <source>not all members answer</source>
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
        <source>The finished steps stay in effect; howdahctl recover shows what is left.</source>
        <translation>Die abgeschlossenen Schritte bleiben wirksam; howdahctl recover zeigt, was noch fehlt.</translation>
    </message>
    <message>
        <source>done: %1 is the leader on timeline %2</source>
        <translation>fertig: %1 ist der Leader auf Timeline %2</translation>
    </message>
    <message>
        <source>done: the copy is ready next to the cluster&apos;s data</source>
        <translation>fertig: Die Kopie liegt neben den Daten des Clusters bereit</translation>
    </message>
    <message>
        <source>kept: %1</source>
        <translation>aufgehoben: %1</translation>
    </message>
    <message>
        <source>every step ran, but the cluster has no leader</source>
        <translation>alle Schritte sind gelaufen, aber der Cluster hat keinen Leader</translation>
    </message>
    <message>
        <source>%1 is the leader, but not every step succeeded</source>
        <translation>%1 ist der Leader, aber nicht alle Schritte waren erfolgreich</translation>
    </message>
    <message>
        <source>Check with howdahctl status; howdahctl recover shows what is left.</source>
        <translation>Prüfen Sie das mit howdahctl status; howdahctl recover zeigt, was noch fehlt.</translation>
    </message>
    <message>
        <source>%1 has no replicas yet; howdahctl recover takes the backup and starts them</source>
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
        <source>An update needs package repositories, but this project&apos;s packages come from a folder</source>
        <translation>Ein Update braucht Paketquellen, aber die Pakete dieses Projekts kommen aus einem Ordner</translation>
    </message>
    <message>
        <source>Install the newer packages on the hosts, then run howdahctl restart --role any.</source>
        <translation>Installieren Sie die neueren Pakete auf den Hosts, und führen Sie dann howdahctl restart --role any aus.</translation>
    </message>
    <message>
        <source>%1 %2 has come out since the update was reviewed; nothing was changed</source>
        <translation>%1 %2 ist seit der Prüfung des Updates erschienen; nichts wurde geändert</translation>
    </message>
    <message>
        <source>Review the new plan, then try again.</source>
        <translation>Prüfen Sie den neuen Plan, und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>cancelled; whatever was already requested continues in the cluster</source>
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
        <source>Use a host name, an IPv4 or an IPv6 address.</source>
        <translation>Einen Hostnamen, eine IPv4- oder eine IPv6-Adresse angeben.</translation>
    </message>
    <message>
        <source>The user belongs in ssh.user.</source>
        <translation>Der Benutzer gehört in ssh.user.</translation>
    </message>
    <message>
        <source>Leave out the scheme.</source>
        <translation>Das Schema weglassen.</translation>
    </message>
    <message>
        <source>Write an IPv6 address without brackets; the port belongs in ssh.port.</source>
        <translation>Eine IPv6-Adresse ohne Klammern schreiben; der Port gehört in ssh.port.</translation>
    </message>
    <message>
        <source>The port belongs in ssh.port.</source>
        <translation>Der Port gehört in ssh.port.</translation>
    </message>
    <message>
        <source>Link-local addresses with a zone do not work between hosts; use a routable one.</source>
        <translation>Link-lokale Adressen mit Zone gehen zwischen Hosts nicht; eine geroutete nehmen.</translation>
    </message>
    <message>
        <source>Name one address, not a network.</source>
        <translation>Eine Adresse angeben, kein Netz.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an address (%2)</source>
        <translation>„%1“ ist keine Adresse (%2)</translation>
    </message>
    <message>
        <source>%1 stands for every address, not for %2</source>
        <translation>%1 steht für jede Adresse, nicht für %2</translation>
    </message>
    <message>
        <source>Use the address of the host itself.</source>
        <translation>Die Adresse des Hosts selbst nehmen.</translation>
    </message>
    <message>
        <source>%1 has no address</source>
        <translation>%1 hat keine Adresse</translation>
    </message>
    <message>
        <source>Name where SSH connects to.</source>
        <translation>Angeben, wohin SSH verbindet.</translation>
    </message>
    <message>
        <source>%1 and %2 have the same address %3</source>
        <translation>%1 und %2 haben dieselbe Adresse %3</translation>
    </message>
    <message>
        <source>A host stands in the file once, with all of its roles.</source>
        <translation>Ein Host steht einmal in der Datei, mit allen seinen Rollen.</translation>
    </message>
    <message>
        <source>%1 and %2 would reach each other at the same address %3</source>
        <translation>%1 und %2 würden einander unter derselben Adresse %3 erreichen</translation>
    </message>
    <message>
        <source>Set cluster_address to the address that the other hosts see.</source>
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
        <source>Name the host, such as s3.eu-central-1.amazonaws.com.</source>
        <translation>Den Host angeben, etwa s3.eu-central-1.amazonaws.com.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is a URL, not a host name</source>
        <translation>„%1“ ist eine URL, kein Hostname</translation>
    </message>
    <message>
        <source>Leave out the scheme; pgBackRest always speaks TLS.</source>
        <translation>Das Schema weglassen; pgBackRest spricht immer TLS.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; holds a path</source>
        <translation>„%1“ enthält einen Pfad</translation>
    </message>
    <message>
        <source>The bucket belongs in backup.s3.bucket, the path in backup.path.</source>
        <translation>Der Bucket gehört in backup.s3.bucket, der Pfad in backup.path.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; holds a port</source>
        <translation>„%1“ enthält einen Port</translation>
    </message>
    <message>
        <source>The port belongs in backup.s3.port.</source>
        <translation>Der Port gehört in backup.s3.port.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a host name</source>
        <translation>„%1“ ist kein Hostname</translation>
    </message>
    <message>
        <source>%1 is an address, and certificates are checked against names</source>
        <translation>%1 ist eine Adresse, und Zertifikate werden mit Namen verglichen</translation>
    </message>
    <message>
        <source>Use the name that stands in the certificate.</source>
        <translation>Den Namen nehmen, der im Zertifikat steht.</translation>
    </message>
    <message>
        <source>the S3 repository has no bucket</source>
        <translation>das S3-Repository hat keinen Bucket</translation>
    </message>
    <message>
        <source>Name it; Howdah does not create buckets.</source>
        <translation>Ihn angeben; Howdah legt keine Buckets an.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a bucket name</source>
        <translation>„%1“ ist kein Bucket-Name</translation>
    </message>
    <message>
        <source>3 to 63 lower-case letters, digits, dots and dashes, without s3:// and path.</source>
        <translation>3 bis 63 Kleinbuchstaben, Ziffern, Punkte und Striche, ohne s3:// und Pfad.</translation>
    </message>
    <message>
        <source>a dot in the bucket&apos;s name: certificates for *.%1 do not cover it</source>
        <translation>ein Punkt im Namen des Buckets: Zertifikate für *.%1 decken ihn nicht ab</translation>
    </message>
    <message>
        <source>the S3 repository has no region</source>
        <translation>das S3-Repository hat keine Region</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a region</source>
        <translation>„%1“ ist keine Region</translation>
    </message>
    <message>
        <source>Name it as the provider does; own servers usually take us-east-1.</source>
        <translation>Sie wie der Anbieter nennen; eigene Server nehmen meist us-east-1.</translation>
    </message>
    <message>
        <source>%1 is not a port</source>
        <translation>%1 ist kein Port</translation>
    </message>
    <message>
        <source>Use 1 to 65535.</source>
        <translation>1 bis 65535 nehmen.</translation>
    </message>
    <message>
        <source>%1 belongs to the operating system</source>
        <translation>%1 gehört dem Betriebssystem</translation>
    </message>
    <message>
        <source>Name the shared mount, such as /pgbackrest.</source>
        <translation>Das gemeinsame Verzeichnis angeben, etwa /pgbackrest.</translation>
    </message>
    <message>
        <source>%1 is on the hosts&apos; own disk %2: a backup dies with its host, and the others do not see it</source>
        <translation>%1 liegt auf der eigenen Platte %2 der Hosts: ein Backup geht mit seinem Host verloren, und die anderen sehen es nicht</translation>
    </message>
    <message>
        <source>Name a mount that all PostgreSQL hosts share.</source>
        <translation>Ein Verzeichnis angeben, das alle PostgreSQL-Hosts teilen.</translation>
    </message>
    <message>
        <source>%1 lies beside the data it is to save</source>
        <translation>%1 liegt neben den Daten, die es sichern soll</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is a line for cron</source>
        <translation>„%1“ ist eine Zeile für cron</translation>
    </message>
    <message>
        <source>Write it for systemd: &quot;Sun *-*-* 01:00:00&quot;; test it with systemd-analyze calendar.</source>
        <translation>Für systemd schreiben: „Sun *-*-* 01:00:00“; mit systemd-analyze calendar zu prüfen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a calendar event</source>
        <translation>„%1“ ist kein Kalenderausdruck</translation>
    </message>
    <message>
        <source>%1 backups cannot be kept</source>
        <translation>%1 Backups lassen sich nicht aufbewahren</translation>
    </message>
    <message>
        <source>Use 1 or more.</source>
        <translation>1 oder mehr nehmen.</translation>
    </message>
    <message>
        <source>no backups are scheduled; WAL piles up in the repository</source>
        <translation>keine Backups geplant; WAL sammelt sich im Repository</translation>
    </message>
    <message>
        <source>no full backups are scheduled; the first one is never expired</source>
        <translation>keine vollen Backups geplant; das erste wird nie entfernt</translation>
    </message>
    <message>
        <source>Set it, such as &quot;Sun *-*-* 01:00:00&quot;.</source>
        <translation>Angeben, etwa „Sun *-*-* 01:00:00“.</translation>
    </message>
    <message>
        <source>no backups: replicas copy every mistake at once</source>
        <translation>keine Backups: Replikas übernehmen jeden Fehler sofort</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a plain absolute path</source>
        <translation>„%1“ ist kein einfacher absoluter Pfad</translation>
    </message>
    <message>
        <source>Begin with / and use letters, digits, dots, dashes and underscores.</source>
        <translation>Mit / beginnen; Buchstaben, Ziffern, Punkte, Striche und Unterstriche.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a role name</source>
        <translation>„%1“ ist kein Rollenname</translation>
    </message>
    <message>
        <source>Begin with a letter and use letters, digits, _, $ and -, at most 63.</source>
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
        <source>&quot;%1&quot; is not an extension</source>
        <translation>„%1“ ist keine Erweiterung</translation>
    </message>
    <message>
        <source>Write it as CREATE EXTENSION takes it, such as postgis.</source>
        <translation>So schreiben, wie CREATE EXTENSION sie nimmt, etwa postgis.</translation>
    </message>
    <message>
        <source>the extension %1 of %2 is not installed on the hosts</source>
        <translation>die Erweiterung %1 von %2 wird auf den Hosts nicht installiert</translation>
    </message>
    <message>
        <source>Add &quot;%1&quot; to postgres.extensions.</source>
        <translation>„%1“ zu postgres.extensions hinzufügen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a database name</source>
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
        <source>the database &quot;%1&quot; stands twice in the list</source>
        <translation>die Datenbank „%1“ steht zweimal in der Liste</translation>
    </message>
    <message>
        <source>Put its extensions into one entry.</source>
        <translation>Ihre Erweiterungen in einen Eintrag schreiben.</translation>
    </message>
    <message>
        <source>Use a directory of its own, such as /data1.</source>
        <translation>Ein eigenes Verzeichnis nehmen, etwa /data1.</translation>
    </message>
    <message>
        <source>Begin with / and use letters, digits, dots, dashes and underscores, without a / at the end.</source>
        <translation>Mit / beginnen; Buchstaben, Ziffern, Punkte, Striche und Unterstriche, ohne / am Ende.</translation>
    </message>
    <message>
        <source>%1 stands twice in the list</source>
        <translation>%1 steht zweimal in der Liste</translation>
    </message>
    <message>
        <source>Remove one of the two.</source>
        <translation>Eines von beiden entfernen.</translation>
    </message>
    <message>
        <source>%1 has a device for %2, which is no mount point of the project</source>
        <translation>%1 hat ein Gerät für %2, das kein Einhängepunkt des Projekts ist</translation>
    </message>
    <message>
        <source>Add it to disks.mount_points, or remove the device.</source>
        <translation>Ihn zu disks.mount_points hinzufügen oder das Gerät entfernen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a device (%2)</source>
        <translation>„%1“ ist kein Gerät (%2)</translation>
    </message>
    <message>
        <source>Use a name below /dev, best one of /dev/disk/by-id.</source>
        <translation>Einen Namen unter /dev nehmen, am besten aus /dev/disk/by-id.</translation>
    </message>
    <message>
        <source>%1 is named twice on %2: for %3 and for %4</source>
        <translation>%1 ist auf %2 zweimal genannt: für %3 und für %4</translation>
    </message>
    <message>
        <source>Every mount point needs a device of its own.</source>
        <translation>Jeder Einhängepunkt braucht ein eigenes Gerät.</translation>
    </message>
    <message>
        <source>%1 has no device for %2</source>
        <translation>%1 hat kein Gerät für %2</translation>
    </message>
    <message>
        <source>Name the block device that is to be formatted there.</source>
        <translation>Das Blockgerät angeben, das dort formatiert werden soll.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a PostgreSQL host of the project</source>
        <translation>„%1“ ist kein PostgreSQL-Host des Projekts</translation>
    </message>
    <message>
        <source>Name one of the hosts, or remove the permission.</source>
        <translation>Einen der Hosts angeben oder die Erlaubnis entfernen.</translation>
    </message>
    <message>
        <source>the permission to wipe on %1 names no device</source>
        <translation>die Erlaubnis zum Löschen auf %1 nennt kein Gerät</translation>
    </message>
    <message>
        <source>the data stay on the system disk, although the project has disks</source>
        <translation>die Daten bleiben auf der Systemplatte, obwohl das Projekt Platten hat</translation>
    </message>
    <message>
        <source>Set it to one of the mount points.</source>
        <translation>Auf einen der Einhängepunkte setzen.</translation>
    </message>
    <message>
        <source>%1 is on none of the project&apos;s disks (%2)</source>
        <translation>%1 liegt auf keiner der Platten des Projekts (%2)</translation>
    </message>
    <message>
        <source>Set it to a mount point or a directory below one.</source>
        <translation>Auf einen Einhängepunkt oder ein Verzeichnis darunter setzen.</translation>
    </message>
    <message>
        <source>disks are to be prepared, and no mount point is named</source>
        <translation>Platten sollen vorbereitet werden, und kein Einhängepunkt ist genannt</translation>
    </message>
    <message>
        <source>Name at least one, or set disks.mode to none.</source>
        <translation>Mindestens einen nennen oder disks.mode auf none setzen.</translation>
    </message>
    <message>
        <source>mount points are named, and disks.mode none leaves them alone</source>
        <translation>Einhängepunkte sind genannt, und disks.mode none rührt sie nicht an</translation>
    </message>
    <message>
        <source>Set it to format or ownership, or remove the mount points.</source>
        <translation>Auf format oder ownership setzen oder die Einhängepunkte entfernen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an address</source>
        <translation>„%1“ ist keine Adresse</translation>
    </message>
    <message>
        <source>Use 127.0.0.1, one address of the hosts, or *.</source>
        <translation>127.0.0.1, eine Adresse der Hosts oder * nehmen.</translation>
    </message>
    <message>
        <source>the statistics page would be open to everybody at %1</source>
        <translation>die Statistikseite wäre unter %1 für alle offen</translation>
    </message>
    <message>
        <source>Set haproxy.stats_user, or keep 127.0.0.1.</source>
        <translation>haproxy.stats_user setzen oder 127.0.0.1 behalten.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a user name</source>
        <translation>„%1“ ist kein Benutzername</translation>
    </message>
    <message>
        <source>Use letters, digits, dots, dashes and underscores.</source>
        <translation>Buchstaben, Ziffern, Punkte, Striche und Unterstriche nehmen.</translation>
    </message>
    <message>
        <source>Name the user alone, without blanks.</source>
        <translation>Nur den Benutzer nennen, ohne Leerzeichen.</translation>
    </message>
    <message>
        <source>Use 1 to 65535, or leave it out for what ~/.ssh/config says.</source>
        <translation>1 bis 65535 nehmen, oder weglassen für das, was ~/.ssh/config sagt.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a file name</source>
        <translation>„%1“ ist kein Dateiname</translation>
    </message>
    <message>
        <source>Name the file of the private key, not its content.</source>
        <translation>Die Datei des privaten Schlüssels nennen, nicht ihren Inhalt.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not of the form [user@]host[:port]</source>
        <translation>„%1“ hat nicht die Form [user@]host[:port]</translation>
    </message>
    <message>
        <source>Name one jump host; chains of them belong in ~/.ssh/config.</source>
        <translation>Einen Sprunghost nennen; Ketten gehören in ~/.ssh/config.</translation>
    </message>
    <message>
        <source>host %1 has no name</source>
        <translation>Host %1 hat keinen Namen</translation>
    </message>
    <message>
        <source>Give it a short unique one, such as pg1.</source>
        <translation>Ihm einen kurzen eindeutigen geben, etwa pg1.</translation>
    </message>
    <message>
        <source>Use letters, digits, dashes and dots, at most 63 of them, beginning and ending with a letter or digit.</source>
        <translation>Buchstaben, Ziffern, Striche und Punkte, höchstens 63, am Anfang und am Ende Buchstabe oder Ziffer.</translation>
    </message>
    <message>
        <source>two hosts are named &quot;%1&quot;</source>
        <translation>zwei Hosts heißen „%1“</translation>
    </message>
    <message>
        <source>Rename one of them; upper and lower case count as the same.</source>
        <translation>Einen umbenennen; Groß- und Kleinschreibung gelten als gleich.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; and &quot;%2&quot; would share the replication slot &quot;%3&quot;</source>
        <translation>„%1“ und „%2“ teilten sich den Replikations-Slot „%3“</translation>
    </message>
    <message>
        <source>Rename one of them: dashes, dots and underscores count as the same.</source>
        <translation>Einen umbenennen: Striche, Punkte und Unterstriche gelten als gleich.</translation>
    </message>
    <message>
        <source>the project has no id</source>
        <translation>das Projekt hat keine Kennung</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a UUID</source>
        <translation>„%1“ ist keine UUID</translation>
    </message>
    <message>
        <source>The secrets are kept under it: `howdahctl new` writes one, and so does uuidgen.</source>
        <translation>Unter ihr liegen die Geheimnisse: `howdahctl new` schreibt eine, uuidgen auch.</translation>
    </message>
    <message>
        <source>the cluster has no name</source>
        <translation>der Cluster hat keinen Namen</translation>
    </message>
    <message>
        <source>Give it a short one, such as prod.</source>
        <translation>Ihm einen kurzen geben, etwa prod.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a cluster name</source>
        <translation>„%1“ ist kein Cluster-Name</translation>
    </message>
    <message>
        <source>Use lower-case letters, digits, _ and -, beginning with a letter, at most 40; it becomes part of file and service names.</source>
        <translation>Kleinbuchstaben, Ziffern, _ und -, am Anfang ein Buchstabe, höchstens 40; er wird Teil von Datei- und Dienstnamen.</translation>
    </message>
    <message>
        <source>%1 has no role</source>
        <translation>%1 hat keine Rolle</translation>
    </message>
    <message>
        <source>Give it postgres, etcd or haproxy, or remove the host.</source>
        <translation>Ihm postgres, etcd oder haproxy geben oder den Host entfernen.</translation>
    </message>
    <message>
        <source>the custom repository has no definition</source>
        <translation>das eigene Paket-Repository hat keine Definition</translation>
    </message>
    <message>
        <source>Paste the text of its .sources (deb822) or .repo file.</source>
        <translation>Den Text seiner .sources- (deb822) oder .repo-Datei einfügen.</translation>
    </message>
    <message>
        <source>the definition holds a user name or password of the repository</source>
        <translation>die Definition enthält Benutzername oder Passwort des Paket-Repositorys</translation>
    </message>
    <message>
        <source>the definition is of the old one-line form</source>
        <translation>die Definition hat die alte einzeilige Form</translation>
    </message>
    <message>
        <source>Write it as deb822: Types, URIs, Suites, Components, each on its line.</source>
        <translation>Als deb822 schreiben: Types, URIs, Suites, Components, je auf eigener Zeile.</translation>
    </message>
    <message>
        <source>the definition names no address of a repository</source>
        <translation>die Definition nennt keine Adresse eines Paket-Repositorys</translation>
    </message>
    <message>
        <source>deb822 has a line &quot;URIs:&quot;, a .repo file &quot;baseurl=&quot;.</source>
        <translation>deb822 hat eine Zeile „URIs:“, eine .repo-Datei „baseurl=“.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a name of packages</source>
        <translation>„%1“ ist kein Name von Paketen</translation>
    </message>
    <message>
        <source>Name them as apt or dnf know them, with blanks between.</source>
        <translation>So nennen, wie apt oder dnf sie kennen, mit Leerzeichen dazwischen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is neither a component nor one of the project&apos;s extensions</source>
        <translation>„%1“ ist weder eine Komponente noch eine der Erweiterungen des Projekts</translation>
    </message>
    <message>
        <source>Known are %1.</source>
        <translation>Bekannt sind %1.</translation>
    </message>
    <message>
        <source>the repository is described, and packages.source is not custom</source>
        <translation>das Paket-Repository ist beschrieben, und packages.source ist nicht custom</translation>
    </message>
    <message>
        <source>Set packages.source to custom, or remove the repository.</source>
        <translation>packages.source auf custom setzen oder das Paket-Repository entfernen.</translation>
    </message>
    <message>
        <source>Name the directory that holds the program postgres.</source>
        <translation>Das Verzeichnis nennen, in dem das Programm postgres liegt.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a package name</source>
        <translation>„%1“ ist kein Paketname</translation>
    </message>
    <message>
        <source>Name one package an entry, as apt or dnf know it.</source>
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
        <source>the backup settings decide it</source>
        <translation>die Backup-Einstellungen bestimmen ihn</translation>
    </message>
    <message>
        <source>Howdah sets it during a restore alone</source>
        <translation>Howdah setzt ihn nur bei einer Wiederherstellung</translation>
    </message>
    <message>
        <source>Howdah knows the file by its usual place</source>
        <translation>Howdah kennt die Datei an ihrem üblichen Ort</translation>
    </message>
    <message>
        <source>postgres.port decides it</source>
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
        <source>patroni.synchronous_mode decides it</source>
        <translation>patroni.synchronous_mode bestimmt ihn</translation>
    </message>
    <message>
        <source>postgres.data_parent decides it</source>
        <translation>postgres.data_parent bestimmt ihn</translation>
    </message>
    <message>
        <source>Patroni and pgBackRest use the usual one</source>
        <translation>Patroni und pgBackRest benutzen den üblichen</translation>
    </message>
    <message>
        <source>postgres.data_checksums decides it</source>
        <translation>postgres.data_checksums bestimmt ihn</translation>
    </message>
    <message>
        <source>wal_level %1 leaves no replicas</source>
        <translation>mit wal_level %1 gibt es keine Replikas</translation>
    </message>
    <message>
        <source>Use replica or logical.</source>
        <translation>replica oder logical nehmen.</translation>
    </message>
    <message>
        <source>password_encryption %1: the hosts accept scram-sha-256 alone</source>
        <translation>password_encryption %1: die Hosts nehmen nur scram-sha-256 an</translation>
    </message>
    <message>
        <source>Remove the line.</source>
        <translation>Die Zeile entfernen.</translation>
    </message>
    <message>
        <source>%1 off: a crash of the host can destroy the data</source>
        <translation>%1 aus: ein Absturz des Hosts kann die Daten zerstören</translation>
    </message>
    <message>
        <source>&quot;%1&quot; must be written in lower case</source>
        <translation>„%1“ muss klein geschrieben werden</translation>
    </message>
    <message>
        <source>Write it as %1.</source>
        <translation>Als %1 schreiben.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a parameter</source>
        <translation>„%1“ ist kein Parameter</translation>
    </message>
    <message>
        <source>Write it as postgresql.conf has it, such as work_mem.</source>
        <translation>So schreiben wie in postgresql.conf, etwa work_mem.</translation>
    </message>
    <message>
        <source>the parameter %1 cannot be overridden: %2</source>
        <translation>der Parameter %1 lässt sich nicht überschreiben: %2</translation>
    </message>
    <message>
        <source>the value of %1 holds a line break or another control character</source>
        <translation>der Wert von %1 enthält einen Zeilenumbruch oder ein anderes Steuerzeichen</translation>
    </message>
    <message>
        <source>Write it on one line.</source>
        <translation>In eine Zeile schreiben.</translation>
    </message>
    <message>
        <source>%1 s is less than Patroni&apos;s minimum</source>
        <translation>%1 s ist weniger als Patronis Minimum</translation>
    </message>
    <message>
        <source>Use %1 or more.</source>
        <translation>%1 oder mehr nehmen.</translation>
    </message>
    <message>
        <source>loop_wait + 2 · retry_timeout is %1 s, more than the ttl of %2 s: a leader that waits for etcd would lose its lock</source>
        <translation>loop_wait + 2 · retry_timeout sind %1 s, mehr als die ttl von %2 s: ein Leader, der auf etcd wartet, verlöre seine Sperre</translation>
    </message>
    <message>
        <source>Raise ttl to %1, or lower the other two.</source>
        <translation>ttl auf %1 erhöhen oder die anderen beiden senken.</translation>
    </message>
    <message>
        <source>strict with one PostgreSQL host: no write would ever be confirmed</source>
        <translation>strict mit einem PostgreSQL-Host: kein Schreiben würde je bestätigt</translation>
    </message>
    <message>
        <source>Use off, or add hosts.</source>
        <translation>off nehmen oder Hosts hinzufügen.</translation>
    </message>
    <message>
        <source>strict with two PostgreSQL hosts: writes stop when either of them is down</source>
        <translation>strict mit zwei PostgreSQL-Hosts: fällt einer aus, steht das Schreiben still</translation>
    </message>
    <message>
        <source>Use on, or add a third host.</source>
        <translation>on nehmen oder einen dritten Host hinzufügen.</translation>
    </message>
    <message>
        <source>on with one PostgreSQL host: there is no replica to wait for</source>
        <translation>on mit einem PostgreSQL-Host: es gibt keine Replika, auf die zu warten wäre</translation>
    </message>
    <message>
        <source>Add hosts, or use off.</source>
        <translation>Hosts hinzufügen oder off nehmen.</translation>
    </message>
    <message>
        <source>%1 bytes of lag cannot be</source>
        <translation>%1 Bytes Rückstand gibt es nicht</translation>
    </message>
    <message>
        <source>Use 0 or more; 1048576 is usual.</source>
        <translation>0 oder mehr nehmen; üblich ist 1048576.</translation>
    </message>
    <message>
        <source>port %1 is open to root alone, and the service does not run as root</source>
        <translation>Port %1 darf nur root öffnen, und der Dienst läuft nicht als root</translation>
    </message>
    <message>
        <source>Use 1024 to 65535.</source>
        <translation>1024 bis 65535 nehmen.</translation>
    </message>
    <message>
        <source>port %1 is already taken by %2 on %3</source>
        <translation>Port %1 ist auf %3 schon von %2 belegt</translation>
    </message>
    <message>
        <source>PostgreSQL %1 no longer gets fixes</source>
        <translation>PostgreSQL %1 bekommt keine Korrekturen mehr</translation>
    </message>
    <message>
        <source>Use %1 or newer.</source>
        <translation>%1 oder neuer nehmen.</translation>
    </message>
    <message>
        <source>%1 is not a major version</source>
        <translation>%1 ist keine Hauptversion</translation>
    </message>
    <message>
        <source>Use a number such as 17, or leave it out for what the packages offer.</source>
        <translation>Eine Zahl wie 17 nehmen, oder weglassen für das, was die Pakete bieten.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a network</source>
        <translation>„%1“ ist kein Netz</translation>
    </message>
    <message>
        <source>For this one address write %1/%2.</source>
        <translation>Für diese eine Adresse %1/%2 schreiben.</translation>
    </message>
    <message>
        <source>Write it as 10.1.0.0/16 or fd00:1::/32.</source>
        <translation>Als 10.1.0.0/16 oder fd00:1::/32 schreiben.</translation>
    </message>
    <message>
        <source>%1 lets the whole world try passwords</source>
        <translation>%1 lässt die ganze Welt Passwörter probieren</translation>
    </message>
    <message>
        <source>Name the networks of the clients.</source>
        <translation>Die Netze der Clients nennen.</translation>
    </message>
    <message>
        <source>%1 means the whole network of /%2, not one address</source>
        <translation>%1 meint das ganze Netz von /%2, nicht eine Adresse</translation>
    </message>
    <message>
        <source>For one address use /%1.</source>
        <translation>Für eine Adresse /%1 nehmen.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a locale</source>
        <translation>„%1“ ist keine Locale</translation>
    </message>
    <message>
        <source>Use one that `locale -a` lists on the hosts; C.UTF-8 is everywhere.</source>
        <translation>Eine nehmen, die `locale -a` auf den Hosts nennt; C.UTF-8 gibt es überall.</translation>
    </message>
    <message>
        <source>the project has no host &quot;%1&quot;</source>
        <translation>das Projekt hat keinen Host „%1“</translation>
    </message>
    <message>
        <source>Name a PostgreSQL host, or leave it out for the first one.</source>
        <translation>Einen PostgreSQL-Host nennen, oder weglassen für den ersten.</translation>
    </message>
    <message>
        <source>%1 does not have the role postgres</source>
        <translation>%1 hat nicht die Rolle postgres</translation>
    </message>
    <message>
        <source>no host has the role etcd</source>
        <translation>kein Host hat die Rolle etcd</translation>
    </message>
    <message>
        <source>Give it to three hosts; the PostgreSQL hosts will do.</source>
        <translation>Sie drei Hosts geben; die PostgreSQL-Hosts genügen.</translation>
    </message>
    <message>
        <source>one etcd member: when its host fails, the cluster turns read-only</source>
        <translation>ein etcd-Mitglied: fällt sein Host aus, ist der Cluster nur noch lesbar</translation>
    </message>
    <message>
        <source>Give the role etcd to three hosts.</source>
        <translation>Die Rolle etcd drei Hosts geben.</translation>
    </message>
    <message>
        <source>%1 etcd members: every write waits for a majority of them</source>
        <translation>%1 etcd-Mitglieder: jedes Schreiben wartet auf ihre Mehrheit</translation>
    </message>
    <message>
        <source>Keep 3 or 5, at most 7.</source>
        <translation>3 oder 5 behalten, höchstens 7.</translation>
    </message>
    <message>
        <source>Give the role to a third host, such as the HAProxy host.</source>
        <translation>Die Rolle einem dritten Host geben, etwa dem HAProxy-Host.</translation>
    </message>
    <message>
        <source>Use %1 or %2.</source>
        <translation>%1 oder %2 nehmen.</translation>
    </message>
    <message>
        <source>no host has the role postgres</source>
        <translation>kein Host hat die Rolle postgres</translation>
    </message>
    <message>
        <source>Give it to three hosts.</source>
        <translation>Sie drei Hosts geben.</translation>
    </message>
    <message>
        <source>one PostgreSQL host: there is no replica to fail over to</source>
        <translation>ein PostgreSQL-Host: es gibt keine Replika für einen Failover</translation>
    </message>
    <message>
        <source>Add two more hosts with the role postgres.</source>
        <translation>Zwei weitere Hosts mit der Rolle postgres hinzufügen.</translation>
    </message>
    <message>
        <source>two PostgreSQL hosts: after one failure there is no replica left</source>
        <translation>zwei PostgreSQL-Hosts: nach einem Ausfall bleibt keine Replika</translation>
    </message>
    <message>
        <source>Add a third host with the role postgres.</source>
        <translation>Einen dritten Host mit der Rolle postgres hinzufügen.</translation>
    </message>
    <message>
        <source>the project has no hosts</source>
        <translation>das Projekt hat keine Hosts</translation>
    </message>
    <message>
        <source>Add three, each with the roles postgres and etcd.</source>
        <translation>Drei hinzufügen, jeden mit den Rollen postgres und etcd.</translation>
    </message>
    <message>
        <source>no host has the role haproxy: clients must find the leader by themselves</source>
        <translation>kein Host hat die Rolle haproxy: Clients müssen den Leader selbst finden</translation>
    </message>
    <message>
        <source>Give the role to a host, or name all hosts in the clients&apos; connection string with target_session_attrs=read-write.</source>
        <translation>Die Rolle einem Host geben, oder im Verbindungstext der Clients alle Hosts nennen mit target_session_attrs=read-write.</translation>
    </message>
    <message>
        <source>whether &quot;%1&quot; is a calendar event, only systemd can tell</source>
        <translation>ob „%1“ ein Kalenderereignis ist, kann nur systemd sagen</translation>
    </message>
    <message>
        <source>Test it on a host: systemd-analyze calendar &quot;%1&quot;.</source>
        <translation>Auf einem Host prüfen: systemd-analyze calendar &quot;%1&quot;.</translation>
    </message>
    <message>
        <source>no backups: backup.s3 describes a repository, and backup.type does not use it</source>
        <translation>keine Backups: backup.s3 beschreibt ein Repository, und backup.type benutzt es nicht</translation>
    </message>
    <message>
        <source>Set backup.type to s3.</source>
        <translation>backup.type auf s3 setzen.</translation>
    </message>
    <message>
        <source>Name the device by its stable id, as the refusal of `howdahctl plan` does.</source>
        <translation>Das Gerät mit seiner festen Kennung nennen, wie die Ablehnung von `howdahctl plan` es tut.</translation>
    </message>
    <message>
        <source>the section security decides it</source>
        <translation>der Abschnitt security bestimmt ihn</translation>
    </message>
    <message>
        <source>backups cannot be kept for %1 days</source>
        <translation>Backups können nicht %1 Tage aufbewahrt werden</translation>
    </message>
    <message>
        <source>only one of the load balancers has the address %1</source>
        <translation>nur einer der Load-Balancer hat die Adresse %1</translation>
    </message>
    <message>
        <source>Use 127.0.0.1 or *: every load balancer gets the same setting.</source>
        <translation>127.0.0.1 oder * verwenden: Jeder Load-Balancer bekommt dieselbe Einstellung.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is what a secret of the cluster is called</source>
        <translation>„%1“ heißt schon ein Geheimnis des Clusters</translation>
    </message>
    <message>
        <source>Certificates are kept under the hosts&apos; names: use another one, such as pg1.</source>
        <translation>Zertifikate werden unter den Namen der Hosts aufbewahrt: einen anderen verwenden, etwa pg1.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a name for a replication slot</source>
        <translation>„%1“ ist kein Name für einen Replikationsslot</translation>
    </message>
    <message>
        <source>Use small letters, digits and _, at most 63.</source>
        <translation>Kleinbuchstaben, Ziffern und _ verwenden, höchstens 63.</translation>
    </message>
    <message>
        <source>the replication slot &quot;%1&quot; is there already</source>
        <translation>den Replikationsslot „%1“ gibt es schon</translation>
    </message>
    <message>
        <source>Choose another name; that of a member is its own slot’s.</source>
        <translation>Einen anderen Namen wählen; der eines Mitglieds gehört dessen eigenem Slot.</translation>
    </message>
    <message>
        <source>the replication slot %1 needs a database</source>
        <translation>der Replikationsslot %1 braucht eine Datenbank</translation>
    </message>
    <message>
        <source>Name the one whose changes are read through it.</source>
        <translation>Die nennen, deren Änderungen über ihn gelesen werden.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an output plugin</source>
        <translation>„%1“ ist kein Ausgabe-Plugin</translation>
    </message>
    <message>
        <source>Use pgoutput for subscriptions of PostgreSQL.</source>
        <translation>Für Subscriptions von PostgreSQL pgoutput verwenden.</translation>
    </message>
    <message>
        <source>with wal_level %1 there are no logical replication slots</source>
        <translation>mit wal_level %1 gibt es keine logischen Replikationsslots</translation>
    </message>
    <message>
        <source>%1 %2 is out of PostgreSQL’s range</source>
        <translation>%1 %2 liegt außerhalb dessen, was PostgreSQL annimmt</translation>
    </message>
    <message>
        <source>It takes %1 to %2%3.</source>
        <translation>Möglich sind %1 bis %2%3.</translation>
    </message>
    <message>
        <source>PostgreSQL cannot read %1 as a value of %2</source>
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
        <source>It takes %1.</source>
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
        <source>Without effect. %1 was meant, perhaps.</source>
        <translation>Ohne Wirkung. Vielleicht war %1 gemeint.</translation>
    </message>
    <message>
        <source>Write a network as 10.1.0.0/16 or fd00:1::/32, or the word all.</source>
        <translation>Ein Netz als 10.1.0.0/16 oder fd00:1::/32 schreiben, oder das Wort all.</translation>
    </message>
    <message>
        <source>peer asks the host who is logged in, and goes with the type local alone.</source>
        <translation>peer fragt den Host, wer angemeldet ist, und geht nur mit der Art local.</translation>
    </message>
    <message>
        <source>gss goes over the network alone, with another type than local.</source>
        <translation>gss geht nur über das Netz, mit einer anderen Art als local.</translation>
    </message>
    <message>
        <source>cert needs TLS: use the type hostssl.</source>
        <translation>cert braucht TLS: die Art hostssl verwenden.</translation>
    </message>
    <message>
        <source>ldap takes either ldapprefix and ldapsuffix, or ldapbasedn or ldapurl for a search.</source>
        <translation>ldap nimmt entweder ldapprefix und ldapsuffix oder für eine Suche ldapbasedn oder ldapurl.</translation>
    </message>
    <message>
        <source>Of ldapsearchattribute and ldapsearchfilter leave one out.</source>
        <translation>Eines von ldapsearchattribute und ldapsearchfilter weglassen.</translation>
    </message>
    <message>
        <source>Write TYPE DATABASE USER ADDRESS METHOD, such as &quot;hostssl app reports 10.1.0.0/16 scram-sha-256&quot;.</source>
        <translation>ART DATENBANK ROLLE ADRESSE METHODE schreiben, etwa „hostssl app reports 10.1.0.0/16 scram-sha-256“.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a line of pg_hba.conf</source>
        <translation>„%1“ ist keine Zeile für pg_hba.conf</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a type of connection</source>
        <translation>„%1“ ist keine Art von Verbindung</translation>
    </message>
    <message>
        <source>Use %1.</source>
        <translation>Möglich sind %1.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an address of clients</source>
        <translation>„%1“ ist keine Adresse von Clients</translation>
    </message>
    <message>
        <source>the rule needs a secret, and secrets do not belong in the project file</source>
        <translation>die Regel braucht ein Geheimnis, und Geheimnisse gehören nicht in die Projektdatei</translation>
    </message>
    <message>
        <source>Use a method without one; ldap has ldapprefix and ldapsuffix for that.</source>
        <translation>Eine Methode verwenden, die ohne auskommt; ldap hat dafür ldapprefix und ldapsuffix.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not a method of authentication</source>
        <translation>„%1“ ist keine Methode der Anmeldung</translation>
    </message>
    <message>
        <source>PostgreSQL does not take %1 in &quot;%2&quot;</source>
        <translation>PostgreSQL nimmt %1 in „%2“ nicht an</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not an option of %2 here</source>
        <translation>„%1“ ist hier keine Option von %2</translation>
    </message>
    <message>
        <source>Write options as NAME=VALUE, as PostgreSQL&apos;s manual has them for this method.</source>
        <translation>Optionen als NAME=WERT schreiben, wie PostgreSQLs Handbuch sie für diese Methode nennt.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; lets in whoever comes, without a password</source>
        <translation>„%1“ lässt jeden ohne Passwort herein</translation>
    </message>
    <message>
        <source>Use scram-sha-256.</source>
        <translation>scram-sha-256 verwenden.</translation>
    </message>
    <message>
        <source>%1 is a name: PostgreSQL looks up the name of each client&apos;s address, and lets in nobody whose entry is missing</source>
        <translation>%1 ist ein Name: PostgreSQL schlägt zur Adresse jedes Clients den Namen nach und lässt niemanden herein, dessen Eintrag fehlt</translation>
    </message>
    <message>
        <source>Write the address or the network.</source>
        <translation>Die Adresse oder das Netz schreiben.</translation>
    </message>
    <message>
        <source>%1 has tags, and is no member of the cluster</source>
        <translation>%1 hat Tags und ist kein Mitglied des Clusters</translation>
    </message>
    <message>
        <source>Remove them, or give it the role postgres.</source>
        <translation>Sie entfernen, oder ihm die Rolle postgres geben.</translation>
    </message>
    <message>
        <source>%1 is no priority</source>
        <translation>%1 ist keine Priorität</translation>
    </message>
    <message>
        <source>Use 1 or more. A member that never leads has nofailover: true.</source>
        <translation>1 oder mehr verwenden. Ein Mitglied, das nie führt, hat nofailover: true.</translation>
    </message>
    <message>
        <source>no member may lead: all have nofailover</source>
        <translation>kein Mitglied darf führen: Alle haben nofailover</translation>
    </message>
    <message>
        <source>Take it away from one of them, better from two.</source>
        <translation>Es einem von ihnen nehmen, besser zweien.</translation>
    </message>
    <message>
        <source>%1 has nofailover, and never leads</source>
        <translation>%1 hat nofailover und führt nie</translation>
    </message>
    <message>
        <source>Name one of the hosts, or remove the entry.</source>
        <translation>Nennen Sie einen der Hosts, oder entfernen Sie den Eintrag.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; names no server</source>
        <translation>„%1“ benennt keinen Server</translation>
    </message>
    <message>
        <source>Write version and name, as `pg_lsclusters` shows them on the host: 17/main.</source>
        <translation>Schreiben Sie Version und Name, wie `pg_lsclusters` sie auf dem Host zeigt: 17/main.</translation>
    </message>
    <message>
        <source>Patroni does not take %1 %2, and sets %3 instead</source>
        <translation>Patroni nimmt %1 %2 nicht und setzt stattdessen %3</translation>
    </message>
    <message>
        <source>Name another PostgreSQL host, or leave it out for the first one that may.</source>
        <translation>Einen anderen PostgreSQL-Host nennen, oder weglassen: dann gilt der erste, der darf.</translation>
    </message>
    <message>
        <source>Leave it out: with postgres.slots it is logical.</source>
        <translation>Weglassen: Mit postgres.slots ist es logical.</translation>
    </message>
    <message>
        <source>PostgreSQL %1 has had no fixes since November 2026</source>
        <translation>Für PostgreSQL %1 gibt es seit November 2026 keine Korrekturen mehr</translation>
    </message>
    <message>
        <source>Move to a newer version. Until then, run in each database: REVOKE CREATE ON SCHEMA public FROM PUBLIC; before PostgreSQL 15, every role may put functions there.</source>
        <translation>Wechseln Sie zu einer neueren Version. Führen Sie bis dahin in jeder Datenbank aus: REVOKE CREATE ON SCHEMA public FROM PUBLIC; vor PostgreSQL 15 darf jede Rolle dort Funktionen anlegen.</translation>
    </message>
    <message>
        <source>no database: applications have none of their own, and no role to log in with</source>
        <translation>keine Datenbank: Anwendungen haben keine eigene und keine Rolle zum Anmelden</translation>
    </message>
    <message>
        <source>Add one with its owner to postgres.databases.</source>
        <translation>Tragen Sie eine mit ihrem Besitzer in postgres.databases ein.</translation>
    </message>
    <message>
        <source>%1 is installed, and no database has it</source>
        <translation>%1 ist installiert, und keine Datenbank hat es</translation>
    </message>
    <message>
        <source>Add it to the extensions of a database, or create it there yourself.</source>
        <translation>Nehmen Sie es in die Extensions einer Datenbank auf, oder legen Sie es dort selbst an.</translation>
    </message>
    <message>
        <source>the data get on the system&apos;s disk: a full one stops host and database alike, and no later deployment moves them</source>
        <translation>die Daten kommen auf die Platte des Systems: Ist sie voll, stehen Host und Datenbank, und kein späteres Ausrollen verschiebt sie</translation>
    </message>
    <message>
        <source>Give them a disk (disks.mode), or a directory on one (postgres.data_parent).</source>
        <translation>Geben Sie ihnen eine Platte (disks.mode) oder ein Verzeichnis auf einer (postgres.data_parent).</translation>
    </message>
    <message>
        <source>no client network: nobody but the members gets in</source>
        <translation>kein Netz von Clients: Außer den Mitgliedern kommt niemand hinein</translation>
    </message>
    <message>
        <source>Name the networks of the applications in postgres.client_networks, such as 10.1.0.0/16.</source>
        <translation>Nennen Sie die Netze der Anwendungen in postgres.client_networks, etwa 10.1.0.0/16.</translation>
    </message>
    <message>
        <source>no extension is called &quot;%1&quot;</source>
        <translation>keine Erweiterung heißt „%1“</translation>
    </message>
    <message>
        <source>Did you mean &quot;%1&quot;?</source>
        <translation>Ist „%1“ gemeint?</translation>
    </message>
    <message>
        <source>PostgreSQL does not take %1 %2</source>
        <translation>PostgreSQL nimmt %1 %2 nicht an</translation>
    </message>
    <message>
        <source>Use a multiple of %1.</source>
        <translation>Nehmen Sie ein Vielfaches von %1.</translation>
    </message>
    <message>
        <source>Use 0, or 128kB and more.</source>
        <translation>Nehmen Sie 0 oder mindestens 128kB.</translation>
    </message>
    <message>
        <source>%1 is no parameter of %2 that is known</source>
        <translation>%1 ist kein bekannter Parameter von %2</translation>
    </message>
    <message>
        <source>%1 was meant, perhaps.</source>
        <translation>Vielleicht war %1 gemeint.</translation>
    </message>
    <message>
        <source>passwords of clients, replication and the cluster&apos;s own state would cross the network in the clear</source>
        <translation>Passwörter der Clients, die Replikation und der Zustand des Clusters gingen im Klartext über das Netz</translation>
    </message>
    <message>
        <source>Leave security.tls out for a new cluster. A cluster that was deployed without TLS stays without.</source>
        <translation>Lassen Sie security.tls bei einem neuen Cluster weg. Ein Cluster, der ohne TLS ausgerollt wurde, bleibt ohne.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is neither a host name nor an address</source>
        <translation>„%1“ ist weder ein Hostname noch eine Adresse</translation>
    </message>
    <message>
        <source>Name what clients connect to, such as db.example.net.</source>
        <translation>Nennen Sie, womit sich Clients verbinden, etwa db.example.net.</translation>
    </message>
    <message>
        <source>a CA of your own is its certificate and its key, and only one of them is named</source>
        <translation>eine eigene CA besteht aus Zertifikat und Schlüssel, und nur eines davon ist angegeben</translation>
    </message>
    <message>
        <source>Set both security.ca_file and security.ca_key_file, or neither: then Howdah makes a CA for this cluster.</source>
        <translation>Setzen Sie security.ca_file und security.ca_key_file, oder keines von beiden: Dann legt Howdah eine CA für diesen Cluster an.</translation>
    </message>
    <message>
        <source>Secrets do not belong in the project file: name the user in packages.repository.user, and Howdah asks for the password.</source>
        <translation>Geheimnisse gehören nicht in die Projektdatei: Nennen Sie den Benutzer in packages.repository.user, und Howdah fragt nach dem Passwort.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not the address of a proxy</source>
        <translation>„%1“ ist keine Adresse eines Proxys</translation>
    </message>
    <message>
        <source>Write it as http://proxy.example.net:3128, without user and password.</source>
        <translation>Schreiben Sie sie als http://proxy.example.net:3128, ohne Benutzer und Passwort.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is not the name of a user</source>
        <translation>„%1“ ist kein Benutzername</translation>
    </message>
    <message>
        <source>Package managers take names without blanks and quotes.</source>
        <translation>Paketmanager nehmen Namen ohne Leerzeichen und Anführungszeichen.</translation>
    </message>
    <message>
        <source>the packages come from a folder, and packages.source names another place</source>
        <translation>die Pakete kommen aus einem Ordner, und packages.source nennt einen anderen Ort</translation>
    </message>
    <message>
        <source>the repository is asked without TLS, which would show the password to everybody on the way</source>
        <translation>die Paketquelle wird ohne TLS gefragt; dabei sähe jeder unterwegs das Passwort</translation>
    </message>
    <message>
        <source>Give its address with https, or take the user out.</source>
        <translation>Ihre Adresse mit https angeben oder den Benutzer herausnehmen.</translation>
    </message>
    <message>
        <source>%1 has a server to take over, and is no member of the cluster</source>
        <translation>%1 hat einen Server zum Übernehmen und ist kein Mitglied des Clusters</translation>
    </message>
    <message>
        <source>Give it the role postgres.</source>
        <translation>Geben Sie ihm die Rolle postgres.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is no path of a data directory</source>
        <translation>„%1“ ist kein Pfad eines Datenverzeichnisses</translation>
    </message>
    <message>
        <source>Write it whole and without blanks, such as /var/lib/postgresql/17/main.</source>
        <translation>Schreiben Sie ihn ganz und ohne Leerzeichen, etwa /var/lib/postgresql/17/main.</translation>
    </message>
    <message>
        <source>&quot;%1&quot; is no name of a service</source>
        <translation>„%1“ ist kein Name eines Dienstes</translation>
    </message>
    <message>
        <source>Write it whole, such as patroni.service.</source>
        <translation>Schreiben Sie ihn ganz, etwa patroni.service.</translation>
    </message>
    <message>
        <source>Choose a bucket (s3) or a shared directory (posix) as backup.type.</source>
        <translation>Wählen Sie einen Bucket (s3) oder ein gemeinsames Verzeichnis (posix) als backup.type.</translation>
    </message>
    <message>
        <source>2 etcd members survive no failure, just like a single one, and have one more host that can fail</source>
        <translation>2 etcd-Mitglieder überstehen keinen Ausfall, genau wie ein einzelnes, und haben einen Host mehr, der ausfallen kann</translation>
    </message>
    <message>
        <source>%1 etcd members survive no more failures than %2 do, namely %3, and have one more host that can fail</source>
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
        <source>no client network: the load balancers reject all clients except the cluster&apos;s own hosts</source>
        <translation>kein Client-Netz: Die Load-Balancer weisen alle Clients außer den Hosts des Clusters ab</translation>
    </message>
    <message>
        <source>Use a bucket without a dot, or set backup.s3.uri_style to path and use pgBackRest 2.58 or later.</source>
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
        <source>E&amp;nd session…</source>
        <translation>&amp;Sitzung beenden…</translation>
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
        <source>%1 does not answer</source>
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
        <source>%n wait(s) for locks</source>
        <translation>
            <numerusform>%n wartet auf Sperren</numerusform>
            <numerusform>%n warten auf Sperren</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 more than are shown</source>
        <translation>%1 mehr, als zu sehen sind</translation>
    </message>
    <message>
        <source>No session is in a transaction.</source>
        <translation>Keine Sitzung ist in einer Transaktion.</translation>
    </message>
    <message>
        <source>Oldest transaction: session %1, for %2. Vacuum leaves what was deleted in the last %L3 transactions.</source>
        <translation>Älteste Transaktion: Sitzung %1, seit %2. Vacuum lässt liegen, was in den letzten %L3 Transaktionen gelöscht wurde.</translation>
    </message>
    <message>
        <source>%1 of %L2 queries, since the figures of pg_stat_statements were last reset</source>
        <translation>%1 von %L2 Abfragen, seit die Zahlen von pg_stat_statements zuletzt zurückgesetzt wurden</translation>
    </message>
    <message>
        <source>read at %1</source>
        <translation>gelesen um %1</translation>
    </message>
    <message>
        <source>Read-only is on</source>
        <translation>Nur-Lesen ist an</translation>
    </message>
    <message>
        <source>Activity of %1</source>
        <translation>Aktivität von %1</translation>
    </message>
    <message>
        <source>Cancel what session %1 does?</source>
        <translation>Abbrechen, was die Sitzung %1 tut?</translation>
    </message>
    <message>
        <source>End session %1?</source>
        <translation>Die Sitzung %1 beenden?</translation>
    </message>
    <message>
        <source>Its query ends with an error; the session stays.</source>
        <translation>Ihre Abfrage endet mit einem Fehler; die Sitzung bleibt.</translation>
    </message>
    <message>
        <source>Its transaction is rolled back, and its client loses the connection.</source>
        <translation>Ihre Transaktion wird zurückgerollt, und ihr Client verliert die Verbindung.</translation>
    </message>
    <message>
        <source>Cancel the &amp;query</source>
        <translation>&amp;Abfrage abbrechen</translation>
    </message>
    <message>
        <source>&amp;End the session</source>
        <translation>&amp;Sitzung beenden</translation>
    </message>
    <message>
        <source>Cancel what session %1 does</source>
        <translation>Abbrechen, was die Sitzung %1 tut</translation>
    </message>
    <message>
        <source>End session %1</source>
        <translation>Die Sitzung %1 beenden</translation>
    </message>
    <message>
        <source>Done</source>
        <translation>Erledigt</translation>
    </message>
    <message>
        <source>It had ended by itself</source>
        <translation>Sie war von selbst zu Ende</translation>
    </message>
</context>
<context>
    <name>howdah::ui::AlertModel</name>
    <message>
        <source>%1 or earlier</source>
        <translation>%1 oder früher</translation>
    </message>
    <message>
        <source>What is wrong</source>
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
        <source>Copied the keys of profile &quot;%1&quot;. Deploy stores them on the PostgreSQL hosts.</source>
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
        <source>Full: everything</source>
        <translation>Voll: alles</translation>
    </message>
    <message>
        <source>Differential: what changed since the last full one</source>
        <translation>Differenziell: was sich seit dem letzten Vollbackup geändert hat</translation>
    </message>
    <message>
        <source>Type of the backup</source>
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
        <source>%1 reads its data directory and sends it to the repository; clients go on working.</source>
        <translation>%1 liest sein Datenverzeichnis und sendet es an das Repository; Clients arbeiten weiter.</translation>
    </message>
    <message>
        <source>Backups that are older than the retention allows are removed afterwards.</source>
        <translation>Backups, die älter sind als die Aufbewahrung erlaubt, werden danach entfernt.</translation>
    </message>
    <message>
        <source>It runs to its end on the host, also when this dialog or the window is closed.</source>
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
        <source>pgBackRest found page checksums that are wrong</source>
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
        <source>Took</source>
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
        <source>WAL that it needs</source>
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
        <source>To which moments the cluster can return, as its repository tells.</source>
        <translation>Zu welchen Zeitpunkten der Cluster zurückkehren kann, wie es sein Repository sagt.</translation>
    </message>
    <message>
        <source>Backup &amp;now…</source>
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
        <source>Read-only is on</source>
        <translation>Nur-Lesen ist an</translation>
    </message>
    <message>
        <source>There is no backup repository</source>
        <translation>Es gibt kein Backup-Repository</translation>
    </message>
    <message>
        <source>Backups are not set up.</source>
        <translation>Backups sind nicht eingerichtet.</translation>
    </message>
    <message>
        <source>Waiting for the hosts’ first answers.</source>
        <translation>Die ersten Antworten der Hosts stehen aus.</translation>
    </message>
    <message>
        <source>No backup was found: nothing can be restored yet.</source>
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
        <source>This backup holds pages whose checksums are wrong: it is not counted among those that can be restored.</source>
        <translation>Dieses Backup enthält Seiten mit falschen Prüfsummen: es zählt nicht zu den wiederherstellbaren.</translation>
    </message>
    <message>
        <source>With this backup the cluster can return to any moment from %1 on for which WAL is in the repository. Whether a WAL file between is missing is not seen in the list: pgbackrest verify looks.</source>
        <translation>Mit diesem Backup kann der Cluster ab %1 zu jedem Zeitpunkt zurückkehren, für den WAL im Repository liegt. Ob dazwischen eine WAL-Datei fehlt, zeigt die Liste nicht: das prüft pgbackrest verify.</translation>
    </message>
    <message>
        <source>&amp;Restore…</source>
        <translation>&amp;Wiederherstellen…</translation>
    </message>
    <message>
        <source>There is no leader</source>
        <translation>Es gibt keinen Leader</translation>
    </message>
    <message>
        <source>who led, backups, and the moments that a restore can go to</source>
        <translation>wer Leader war, Backups, und wohin eine Wiederherstellung führen kann</translation>
    </message>
    <message>
        <source>No backup is known</source>
        <translation>Es ist kein Backup bekannt</translation>
    </message>
    <message>
        <source>The repository cannot be read now: which backups it has is not known.</source>
        <translation>Das Repository ist gerade nicht lesbar: Welche Backups es hat, ist nicht bekannt.</translation>
    </message>
    <message>
        <source>Restorable only up to %1: WAL waits to be archived</source>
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
        <source>No way back</source>
        <translation>Kein Weg zurück</translation>
    </message>
    <message>
        <source>Replicas are no backup: a table that is dropped by mistake is gone on all hosts within a second, and so are pages that a fault has damaged.</source>
        <translation>Replikas sind kein Backup: eine versehentlich gelöschte Tabelle ist binnen einer Sekunde auf allen Hosts weg, und defekte Seiten sind ebenso schnell überall.</translation>
    </message>
    <message>
        <source>Restorable</source>
        <translation>Wiederherstellbar</translation>
    </message>
    <message>
        <source>To any moment after the first full backup, which Deploy makes. WAL is kept since then, and its amount only grows.</source>
        <translation>Auf jeden Zeitpunkt nach dem ersten Vollbackup, das „Ausrollen“ erstellt. WAL wird seitdem aufbewahrt und wächst immer weiter.</translation>
    </message>
    <message>
        <source>If all hosts are lost</source>
        <translation>Wenn alle Hosts verloren sind</translation>
    </message>
    <message>
        <source>What the shared directory holds is left. If it is in the same room, it may be lost with them.</source>
        <translation>Es bleibt, was im gemeinsamen Verzeichnis liegt. Steht es im selben Raum, kann es mit verloren gehen.</translation>
    </message>
    <message>
        <source>The bucket has everything but about the last minute of WAL.</source>
        <translation>Im Bucket ist alles, bis auf etwa die letzte Minute WAL.</translation>
    </message>
    <message>
        <source>Who can read them</source>
        <translation>Wer sie lesen kann</translation>
    </message>
    <message>
        <source>Only who has the passphrase. Keep a copy of the secrets outside this computer: without it no backup can be read, by nobody.</source>
        <translation>Nur wer die Passphrase hat. Eine Kopie der Geheimnisse gehört an einen Ort außerhalb dieses Rechners: ohne sie kann niemand ein Backup lesen.</translation>
    </message>
    <message>
        <source>Whoever may read the bucket reads all data: the files are not encrypted.</source>
        <translation>Wer den Bucket lesen darf, liest alle Daten: die Dateien sind nicht verschlüsselt.</translation>
    </message>
    <message>
        <source>Whoever may read the directory reads all data: the files are not encrypted.</source>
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
        <source>Encrypt with a passphrase that Howdah makes</source>
        <translation>Mit einer Passphrase verschlüsseln, die Howdah erzeugt</translation>
    </message>
    <message>
        <source>Encryption</source>
        <translation>Verschlüsselung</translation>
    </message>
    <message>
        <source>Change the encryption</source>
        <translation>Verschlüsselung ändern</translation>
    </message>
    <message>
        <source>B&amp;ucket</source>
        <translation>Buc&amp;ket</translation>
    </message>
    <message>
        <source>Name the bucket</source>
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
        <source>bucket.endpoint (usual)</source>
        <translation>bucket.endpunkt (üblich)</translation>
    </message>
    <message>
        <source>endpoint/bucket (own stores)</source>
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
        <source>Own certificate authority</source>
        <translation>Eigene Zertifizierungsstelle</translation>
    </message>
    <message>
        <source>Certificates (*.pem *.crt *.cer);;All files (*)</source>
        <translation>Zertifikate (*.pem *.crt *.cer);;Alle Dateien (*)</translation>
    </message>
    <message>
        <source>&amp;Own CA</source>
        <translation>&amp;Eigene CA</translation>
    </message>
    <message>
        <source>Choose the certificate authority</source>
        <translation>Zertifizierungsstelle wählen</translation>
    </message>
    <message>
        <source>Access key and secret key</source>
        <translation>Access Key und Secret Key</translation>
    </message>
    <message>
        <source>The role of the instances (EC2)</source>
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
        <source>Change the full backups’ schedule</source>
        <translation>Zeitplan der Vollbackups ändern</translation>
    </message>
    <message>
        <source>Differential</source>
        <translation>Differenziell</translation>
    </message>
    <message>
        <source>What has changed since the last full one.</source>
        <translation>Was sich seit dem letzten Vollbackup geändert hat.</translation>
    </message>
    <message>
        <source>Change the differential backups’ schedule</source>
        <translation>Zeitplan der differenziellen Backups ändern</translation>
    </message>
    <message>
        <source>Keep</source>
        <translation>Behalten</translation>
    </message>
    <message>
        <source>Change the retention</source>
        <translation>Aufbewahrung ändern</translation>
    </message>
    <message>
        <source> differential ones</source>
        <translation> differenzielle</translation>
    </message>
    <message>
        <source>Change the retention of differential backups</source>
        <translation>Aufbewahrung der differenziellen Backups ändern</translation>
    </message>
    <message>
        <source>Make new replicas from the latest backup</source>
        <translation>Neue Replikas aus dem letzten Backup aufbauen</translation>
    </message>
    <message>
        <source>Replicas</source>
        <translation>Replikas</translation>
    </message>
    <message>
        <source>It spares the leader; without a usable backup they are copied from it as ever.</source>
        <translation>Das schont den Leader; ohne brauchbares Backup wird wie sonst von ihm kopiert.</translation>
    </message>
    <message>
        <source>Change how replicas are made</source>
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
        <source>on day %1 of the month where that is %2</source>
        <translation>am %1. des Monats, sofern das passt: %2</translation>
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
        <source>To any second of the last %n days, once so many have passed.</source>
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
        <source>So far back a restore can go. A full backup is removed when the next one is older than that.</source>
        <translation>So weit zurück reicht eine Wiederherstellung. Ein Vollbackup wird entfernt, wenn das nächste älter ist als das.</translation>
    </message>
    <message>
        <source>Start from the newest backup</source>
        <translation>Mit dem neuesten Backup beginnen</translation>
    </message>
    <message>
        <source>New cluster</source>
        <translation>Neuer Cluster</translation>
    </message>
    <message>
        <source>Change what a new cluster starts from</source>
        <translation>Ändern, womit ein neuer Cluster beginnt</translation>
    </message>
    <message>
        <source>For when all data are lost: a cluster that is made anew gets what the repository has of the earlier one of its name, which must no longer run anywhere.</source>
        <translation>Für den Fall, dass alle Daten verloren sind: Ein Cluster, der neu angelegt wird, bekommt, was das Repository vom früheren seines Namens hat. Der darf nirgends mehr laufen.</translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation>Passphrase</translation>
    </message>
    <message>
        <source>With which the earlier cluster encrypted its backups.</source>
        <translation>Mit der der frühere Cluster seine Backups verschlüsselt hat.</translation>
    </message>
    <message>
        <source>Keep of these</source>
        <translation>Davon behalten</translation>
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
        <source>%1 writes, reads, lists and deletes a small object…</source>
        <translation>%1 schreibt, liest, listet und löscht ein kleines Objekt…</translation>
    </message>
    <message>
        <source>There is no PostgreSQL host yet to test from.</source>
        <translation>Es gibt noch keinen PostgreSQL-Host, von dem aus getestet wird.</translation>
    </message>
    <message>
        <source>Not tested yet. %1 would write, read, list and delete one small object.</source>
        <translation>Noch nicht getestet. %1 würde ein kleines Objekt schreiben, lesen, listen und löschen.</translation>
    </message>
    <message>
        <source>The bucket was not asked.</source>
        <translation>Der Bucket wurde nicht gefragt.</translation>
    </message>
    <message>
        <source>The repository works from %1.</source>
        <translation>Das Repository funktioniert von %1 aus.</translation>
    </message>
    <message>
        <source>The repository does not work from %1.</source>
        <translation>Das Repository funktioniert von %1 aus nicht.</translation>
    </message>
    <message>
        <source>The repository could not be tested from %1.</source>
        <translation>Das Repository ließ sich von %1 aus nicht testen.</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>Anhal&amp;ten</translation>
    </message>
    <message>
        <source>Waits for you: there is a question about %1.</source>
        <translation>Wartet auf Sie: zu %1 gibt es eine Frage.</translation>
    </message>
    <message>
        <source>Bucket test</source>
        <translation>Bucket-Test</translation>
    </message>
    <message>
        <source>The settings have changed. The test is repeated when you finish editing.</source>
        <translation>Die Einstellungen wurden geändert. Der Test wird nach der Eingabe wiederholt.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::CandidateModel</name>
    <message>
        <source>Not reached</source>
        <translation>Nicht erreicht</translation>
    </message>
    <message>
        <source>Yes, with loss</source>
        <translation>Ja, mit Verlust</translation>
    </message>
    <message>
        <source>No: %1</source>
        <translation>Nein: %1</translation>
    </message>
    <message>
        <source>Yes, nothing is lost</source>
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
        <source>Can it take over?</source>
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
        <source>Which member should become the leader</source>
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
        <source>Reloading discards your own changes since the last time it was saved.</source>
        <translation>Neu laden verwirft die eigenen Änderungen seit dem letzten Speichern.</translation>
    </message>
    <message>
        <source>You have changed nothing since it was opened.</source>
        <translation>Seit dem Öffnen wurde hier nichts geändert.</translation>
    </message>
    <message>
        <source>What differs: − in this window, + on the disk</source>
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
        <source>Keep mine as a copy…</source>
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
        <source>a second, mean</source>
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
        <source>mean</source>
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
        <source>the fullest with data</source>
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
        <source>Members that are shown</source>
        <translation>Gezeigte Mitglieder</translation>
    </message>
    <message>
        <source>A point every %1 · shaded: not seen · ▾ event</source>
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
        <source>no leader, %1 led</source>
        <translation>kein Leader, zuletzt %1</translation>
    </message>
    <message>
        <source>%1 → %2</source>
        <translation>%1 → %2</translation>
    </message>
    <message>
        <source>%1 leads</source>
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
        <source>leader, last seen</source>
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
        <source>not reached</source>
        <translation>nicht erreicht</translation>
    </message>
    <message>
        <source>not asked yet</source>
        <translation>noch nicht gefragt</translation>
    </message>
    <message>
        <source>not in the cluster</source>
        <translation>nicht im Cluster</translation>
    </message>
    <message>
        <source>Patroni does not list it</source>
        <translation>Patroni führt es nicht auf</translation>
    </message>
    <message>
        <source>more than the limit behind</source>
        <translation>mehr Rückstand als erlaubt</translation>
    </message>
    <message>
        <source>waits for a restart</source>
        <translation>wartet auf Neustart</translation>
    </message>
    <message>
        <source>%1 is %2 % full</source>
        <translation>%1 ist zu %2 % voll</translation>
    </message>
    <message>
        <source>haproxy is %1</source>
        <translation>haproxy ist %1</translation>
    </message>
    <message>
        <source>nothing listens on port %1</source>
        <translation>auf Port %1 lauscht nichts</translation>
    </message>
    <message>
        <source>votes</source>
        <translation>stimmt ab</translation>
    </message>
    <message>
        <source>no answer</source>
        <translation>keine Antwort</translation>
    </message>
    <message>
        <source>%1 of %2 vote, %3 needed:</source>
        <translation>%1 von %2 stimmen ab, %3 nötig:</translation>
    </message>
    <message>
        <source>nothing is known</source>
        <translation>nichts bekannt</translation>
    </message>
    <message>
        <source>Patroni cannot choose a leader</source>
        <translation>Patroni kann keinen Leader wählen</translation>
    </message>
    <message>
        <source>survives no more failures</source>
        <translation>übersteht keinen weiteren Ausfall</translation>
    </message>
    <message numerus="yes">
        <source>survives %n failure(s)</source>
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
        <source>PostgreSQL does not serve</source>
        <translation>PostgreSQL bedient nicht</translation>
    </message>
    <message>
        <source>%1 members, %2 votes needed:</source>
        <translation>%1 Mitglieder, %2 Stimmen nötig:</translation>
    </message>
    <message>
        <source>not read now</source>
        <translation>gerade nicht gelesen</translation>
    </message>
    <message>
        <source>last: %1, %2</source>
        <translation>letztes: %1, %2</translation>
    </message>
    <message>
        <source>gets no readers: %1</source>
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
        <source>goes to %1</source>
        <translation>führt zu %1</translation>
    </message>
    <message>
        <source>goes nowhere, %1 leads</source>
        <translation>führt nirgendhin, %1 ist Leader</translation>
    </message>
    <message>
        <source>goes to %1, %2</source>
        <translation>führt zu %1, %2</translation>
    </message>
    <message>
        <source>%1 of %2 replicas</source>
        <translation>%1 von %2 Replikas</translation>
    </message>
    <message>
        <source>%1 serve</source>
        <translation>%1 bedienen</translation>
    </message>
    <message>
        <source>by its load balancer</source>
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
        <source>votes, leads</source>
        <translation>stimmt ab, führt</translation>
    </message>
    <message>
        <source>runs, no quorum</source>
        <translation>läuft, kein Quorum</translation>
    </message>
    <message>
        <source>The leader goes on in failsafe mode while every member confirms it. Nobody can take over. Start etcd on the hosts that do not vote.</source>
        <translation>Der Leader arbeitet im Failsafe-Modus weiter, solange ihn jedes Mitglied bestätigt. Niemand kann übernehmen. etcd auf den Hosts starten, die nicht abstimmen.</translation>
    </message>
    <message>
        <source>A running leader becomes read-only after ttl (%1 s). Start etcd on the hosts that do not vote; nothing else is needed.</source>
        <translation>Ein laufender Leader wird nach ttl (%1 s) schreibgeschützt. etcd auf den Hosts starten, die nicht abstimmen; mehr ist nicht nötig.</translation>
    </message>
    <message>
        <source>has its quorum; the rest is not seen from here</source>
        <translation>hat sein Quorum; der Rest ist von hier aus nicht zu sehen</translation>
    </message>
    <message>
        <source>%1 ahead of the leader: its data went another way</source>
        <translation>dem Leader um %1 voraus: Seine Daten gingen einen anderen Weg</translation>
    </message>
    <message>
        <source>takes no writes</source>
        <translation>nimmt nichts Neues an</translation>
    </message>
    <message>
        <source>It is out of space, so nobody could take over the cluster. Recover… in the menu Cluster makes room.</source>
        <translation>Es hat keinen Platz mehr, also könnte niemand den Cluster übernehmen. Wiederanlauf… im Menü Cluster schafft welchen.</translation>
    </message>
    <message>
        <source>takes writes, although another leads</source>
        <translation>nimmt Schreibzugriffe an, obwohl ein anderer Leader ist</translation>
    </message>
    <message>
        <source>not deployed yet</source>
        <translation>noch nicht ausgerollt</translation>
    </message>
    <message>
        <source>%1 s old, disks and sessions %2 s</source>
        <translation>%1 s alt, Platten und Sitzungen %2 s</translation>
    </message>
    <message>
        <source>does not answer</source>
        <translation>antwortet nicht</translation>
    </message>
    <message>
        <source>asking the hosts</source>
        <translation>die Hosts werden gefragt</translation>
    </message>
    <message>
        <source>the leader does not answer</source>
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
        <source>works, %n finding(s)</source>
        <translation>
            <numerusform>läuft, %n Befund</numerusform>
            <numerusform>läuft, %n Befunde</numerusform>
        </translation>
    </message>
    <message>
        <source>Not deployed yet, as far as this computer knows.</source>
        <translation>Noch nicht ausgerollt, soweit dieser Rechner weiß.</translation>
    </message>
    <message>
        <source>gets no WAL</source>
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
        <source>Patroni does not answer</source>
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
        <source>Patroni keeps it in etcd for all members. Nothing is sent before you press “Apply”.</source>
        <translation>Patroni hält sie in etcd für alle Mitglieder. Vor „Anwenden“ wird nichts gesendet.</translation>
    </message>
    <message>
        <source>Configuration</source>
        <translation>Konfiguration</translation>
    </message>
    <message>
        <source>What would change</source>
        <translation>Was sich ändern würde</translation>
    </message>
    <message>
        <source>Nothing is changed yet.</source>
        <translation>Noch ist nichts geändert.</translation>
    </message>
    <message>
        <source>Somebody else changed the configuration a moment ago. Your change was not sent. Close and open this to see theirs.</source>
        <translation>Jemand anderes hat die Konfiguration gerade geändert. Die eigene Änderung wurde nicht gesendet. Schließen und neu öffnen zeigt die andere.</translation>
    </message>
    <message>
        <source>Take it into the &amp;project, too, or the next Deploy sets it back</source>
        <translation>Auch ins &amp;Projekt übernehmen, sonst setzt das nächste Ausrollen es zurück</translation>
    </message>
    <message>
        <source>Take over the configuration</source>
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
        <source>What was found</source>
        <translation>Was gefunden wurde</translation>
    </message>
    <message>
        <source>What to know</source>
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
        <source>as ~/.ssh/config says</source>
        <translation>wie in ~/.ssh/config</translation>
    </message>
    <message>
        <source>none, or as ~/.ssh/config says</source>
        <translation>keiner, oder wie in ~/.ssh/config</translation>
    </message>
    <message>
        <source>as usual</source>
        <translation>wie üblich</translation>
    </message>
    <message>
        <source>&amp;Address of a member</source>
        <translation>&amp;Adresse eines Mitglieds</translation>
    </message>
    <message>
        <source>Any database host of the cluster: it tells the others.</source>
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
        <source>Patroni’s &amp;REST port</source>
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
        <source>Asking %1…</source>
        <translation>%1 wird gefragt…</translation>
    </message>
    <message>
        <source>One host is asked what Patroni knows, as root over SSH. Nothing is changed on it.</source>
        <translation>Ein Host wird als root über SSH gefragt, was Patroni weiß. Geändert wird auf ihm nichts.</translation>
    </message>
    <message>
        <source>agent, or as ~/.ssh/config says</source>
        <translation>Agent, oder wie in ~/.ssh/config</translation>
    </message>
    <message>
        <source>It cannot be taken over as it is</source>
        <translation>So, wie es ist, lässt es sich nicht übernehmen</translation>
    </message>
    <message>
        <source>Take over PostgreSQL</source>
        <translation>PostgreSQL übernehmen</translation>
    </message>
    <message>
        <source>&amp;Addresses</source>
        <translation>&amp;Adressen</translation>
    </message>
    <message>
        <source>The primary, its standbys, and hosts that shall get a copy; with blanks between them.</source>
        <translation>Der Primary, seine Standbys und Hosts, die eine Kopie bekommen sollen; mit Leerzeichen dazwischen.</translation>
    </message>
    <message>
        <source>Port of Postg&amp;reSQL</source>
        <translation>Port von Postg&amp;reSQL</translation>
    </message>
    <message>
        <source>&amp;Open as a project</source>
        <translation>Als Projekt ö&amp;ffnen</translation>
    </message>
    <message>
        <source>The servers are read, as root over SSH. Nothing is changed before you deploy.</source>
        <translation>Die Server werden gelesen, als root über SSH. Nichts wird geändert, bevor Sie ausrollen.</translation>
    </message>
    <message>
        <source>%1 did not tell whether it is a load balancer; if so, add it on the Hosts page. %2</source>
        <translation>%1 hat nicht gesagt, ob er ein Load-Balancer ist; wenn ja, tragen Sie ihn auf der Seite Hosts ein. %2</translation>
    </message>
    <message>
        <source>The cluster lets in load balancers and single clients alike. Howdah can look, as root over SSH; nothing is changed.</source>
        <translation>Der Cluster lässt Load-Balancer und einzelne Clients gleichermaßen herein. Howdah kann nachsehen, als root über SSH; geändert wird nichts.</translation>
    </message>
    <message>
        <source>&amp;Look there, too</source>
        <translation>Auch &amp;dort nachsehen</translation>
    </message>
    <message>
        <source>Does a load balancer run on %1?</source>
        <translation>Läuft auf %1 ein Load-Balancer?</translation>
    </message>
    <message>
        <source>The look was stopped before that was known. Nothing was changed.</source>
        <translation>Das Nachsehen wurde angehalten, bevor das feststand. Nichts wurde geändert.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ConnectionDialog</name>
    <message>
        <source>libpq, as a URI</source>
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
        <source>Copy the &amp;password</source>
        <translation>&amp;Passwort kopieren</translation>
    </message>
    <message>
        <source>&amp;Save the certificate…</source>
        <translation>Zertifikat &amp;speichern …</translation>
    </message>
    <message>
        <source>Connect to %1</source>
        <translation>Mit %1 verbinden</translation>
    </message>
    <message>
        <source>Read and write, on the leader</source>
        <translation>Lesen und schreiben, auf dem Leader</translation>
    </message>
    <message>
        <source>Read only, on the replicas</source>
        <translation>Nur lesen, auf den Replikas</translation>
    </message>
    <message>
        <source>What the program is told</source>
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
        <source>&amp;For</source>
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
        <source>Save the certificate</source>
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
        <source>psql asks for it: in a command it would be seen by everybody on that computer</source>
        <translation>psql fragt danach: In einem Befehl sähe es jeder auf jenem Rechner</translation>
    </message>
    <message>
        <source>The password is not shown. %1 is the CA’s certificate: the program needs it to know the servers. Put it where it runs.</source>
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
        <source>Extensions in it</source>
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
        <source>Read-only is on, so nothing was deployed</source>
        <translation>„Nur lesend“ ist an, darum wurde nichts ausgerollt</translation>
    </message>
    <message>
        <source>Switch it off at the top of the window, then deploy.</source>
        <translation>Oben im Fenster ausschalten, dann ausrollen.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::DeployGate</name>
    <message>
        <source>%1 was not reached</source>
        <translation>%1 wurde nicht erreicht</translation>
    </message>
    <message>
        <source>You allowed it on the Disks page. It cannot be undone.</source>
        <translation>Auf der Seite „Platten“ erlaubt. Es lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>A deployment is running.</source>
        <translation>Ein Rollout läuft.</translation>
    </message>
    <message>
        <source>The hosts are being compared.</source>
        <translation>Die Hosts werden gerade verglichen.</translation>
    </message>
    <message>
        <source>The design has problems; settle them first.</source>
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
        <source>The plan could not be made.</source>
        <translation>Der Plan ließ sich nicht erstellen.</translation>
    </message>
    <message>
        <source>Not every host was reached.</source>
        <translation>Nicht jeder Host wurde erreicht.</translation>
    </message>
    <message>
        <source>Something stands in the way; nothing would be run.</source>
        <translation>Etwas steht im Weg; nichts würde ausgeführt.</translation>
    </message>
    <message>
        <source>Compare again before you deploy.</source>
        <translation>Vor dem Ausrollen erneut vergleichen.</translation>
    </message>
    <message>
        <source>1 warning is neither settled nor accepted.</source>
        <translation>1 Warnung ist weder gelöst noch akzeptiert.</translation>
    </message>
    <message numerus="yes">
        <source>%n warnings are neither settled nor accepted.</source>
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
        <source>Enter it on the page where it is used: Backups for the repository&apos;s keys, PostgreSQL or Network for passwords.</source>
        <translation>Einzugeben auf der Seite, die es nutzt: „Backups“ für die Schlüssel des Repositorys, „PostgreSQL“ oder „Netzwerk“ für Passwörter.</translation>
    </message>
    <message>
        <source>The hosts match the design; this only proves the service again.</source>
        <translation>Die Hosts entsprechen dem Entwurf; hier wird nur der Dienst erneut nachgewiesen.</translation>
    </message>
    <message>
        <source>Deploy asks once more before it starts.</source>
        <translation>„Ausrollen“ fragt vor dem Beginn noch einmal.</translation>
    </message>
    <message>
        <source>Deploy erases %1</source>
        <translation>„Ausrollen“ löscht %1</translation>
    </message>
    <message>
        <source>The secrets are not stored yet.</source>
        <translation>Die Geheimnisse sind noch nicht abgelegt.</translation>
    </message>
    <message>
        <source>The hosts were compared more than 15 minutes ago; they may be others by now.</source>
        <translation>Der Vergleich mit den Hosts ist über 15 Minuten alt; sie können sich geändert haben.</translation>
    </message>
    <message>
        <source>The design was changed since the hosts were compared.</source>
        <translation>Der Entwurf wurde seit dem Vergleich mit den Hosts geändert.</translation>
    </message>
    <message>
        <source>Passwords or certificates were changed since the hosts were compared, here or by another program.</source>
        <translation>Passwörter oder Zertifikate wurden seit dem Vergleich mit den Hosts geändert, hier oder von einem anderen Programm.</translation>
    </message>
    <message>
        <source>%1 waits for a restart: %2</source>
        <translation>%1 wartet auf einen Neustart: %2</translation>
    </message>
    <message>
        <source>Deploy does not restart it. Monitor does, when that suits.</source>
        <translation>Das Ausrollen startet ihn nicht neu. Monitor tut es, wenn es passt.</translation>
    </message>
    <message>
        <source>Something was done on the hosts since they were compared.</source>
        <translation>Seit dem Vergleich wurde auf den Hosts etwas getan.</translation>
    </message>
    <message>
        <source>The bucket refused the last test</source>
        <translation>Das Bucket hat den letzten Test abgelehnt</translation>
    </message>
    <message>
        <source>Deploying would fail at the first backup. See why on the Backups page, and test again there.</source>
        <translation>Das Ausrollen würde am ersten Backup scheitern. Den Grund nennt die Seite Backups; testen Sie dort erneut.</translation>
    </message>
    <message>
        <source>Things have changed since that was found: check again on the Hosts page.</source>
        <translation>Seit diesem Befund hat sich etwas geändert: Prüfen Sie auf der Seite Hosts erneut.</translation>
    </message>
    <message>
        <source>Found by the last check on the Hosts page.</source>
        <translation>Ein Befund der letzten Prüfung auf der Seite Hosts.</translation>
    </message>
    <message>
        <source>Deploy asks once more and names what will be erased.</source>
        <translation>„Ausrollen“ fragt noch einmal und nennt, was gelöscht wird.</translation>
    </message>
    <message>
        <source>Repair the repository and deploy again, or accept the loss.</source>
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
        <source>&amp;Stop here…</source>
        <translation>Hier anhal&amp;ten…</translation>
    </message>
    <message>
        <source>Nothing is deployed yet</source>
        <translation>Noch ist nichts ausgerollt</translation>
    </message>
    <message>
        <source>Review shows every file and every command before anything is changed. Deploy there carries them out; this page shows each host at its work, what failed and why, and at the end the proof that the cluster serves.</source>
        <translation>„Prüfen“ zeigt jede Datei und jeden Befehl, bevor etwas geändert wird. „Ausrollen“ dort führt sie aus; diese Seite zeigt jeden Host bei der Arbeit, was warum fehlschlug, und am Ende den Nachweis, dass der Cluster seinen Dienst tut.</translation>
    </message>
    <message>
        <source>Go to &amp;Review</source>
        <translation>Zu „&amp;Prüfen“</translation>
    </message>
    <message>
        <source>Every host matches the design</source>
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
        <source>%1 not reached, Howdah keeps trying</source>
        <translation>%1 nicht erreicht, Howdah versucht es weiter</translation>
    </message>
    <message>
        <source>Stopping: steps under way are ended cleanly</source>
        <translation>Hält an: laufende Schritte werden sauber beendet</translation>
    </message>
    <message>
        <source>The other hosts go on</source>
        <translation>Die anderen Hosts machen weiter</translation>
    </message>
    <message>
        <source>Comparing the hosts again…</source>
        <translation>Die Hosts werden erneut verglichen…</translation>
    </message>
    <message>
        <source>Carries out what Review showed, and proves that the cluster serves.</source>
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
        <source>Compares the hosts again and runs what is left</source>
        <translation>Vergleicht die Hosts erneut und führt den Rest aus</translation>
    </message>
    <message>
        <source>%1 runs, and it was proved</source>
        <translation>%1 läuft, und das ist nachgewiesen</translation>
    </message>
    <message>
        <source>&amp;Open Monitor</source>
        <translation>Mon&amp;itor öffnen</translation>
    </message>
    <message>
        <source>Save evi&amp;dence…</source>
        <translation>&amp;Nachweis speichern…</translation>
    </message>
    <message>
        <source>Every step ended well, but the proof is not complete</source>
        <translation>Jeder Schritt ist gelungen, aber der Nachweis ist unvollständig</translation>
    </message>
    <message>
        <source>&amp;Prove again</source>
        <translation>E&amp;rneut nachweisen</translation>
    </message>
    <message>
        <source>%1: all %2 steps are done</source>
        <translation>%1: alle %2 Schritte sind fertig</translation>
    </message>
    <message>
        <source>%1: %2 of %3 steps are left</source>
        <translation>%1: %2 von %3 Schritten stehen noch aus</translation>
    </message>
    <message>
        <source>“%1” is ended, and begins again when you resume</source>
        <translation>„%1“ wird beendet und beginnt beim Fortsetzen von vorn</translation>
    </message>
    <message>
        <source>“%1” was ended, and begins again when you resume</source>
        <translation>„%1“ wurde beendet und beginnt beim Fortsetzen von vorn</translation>
    </message>
    <message>
        <source>What is done stays; nothing is undone.</source>
        <translation>Was getan ist, bleibt; nichts wird zurückgenommen.</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>Save the evidence</source>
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
        <source>%1 could not be written: %2</source>
        <translation>%1 ließ sich nicht schreiben: %2</translation>
    </message>
    <message>
        <source>Keep r&amp;unning</source>
        <translation>We&amp;iterlaufen</translation>
    </message>
    <message>
        <source>longer than in earlier runs</source>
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
        <source>The time is over, and no host is half done</source>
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
        <source>Select a host, or a cell of who reaches whom.</source>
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
        <source>&amp;Leave it alone</source>
        <translation>In &amp;Ruhe lassen</translation>
    </message>
    <message>
        <source>&amp;Withdraw the permission</source>
        <translation>Erlaub&amp;nis zurücknehmen</translation>
    </message>
    <message>
        <source>Allow erasing</source>
        <translation>Löschen erlauben</translation>
    </message>
    <message>
        <source>Erasing happens only in Deploy, is listed in Review, and cannot be undone.</source>
        <translation>Gelöscht wird erst beim Ausrollen; es steht in „Prüfen“ und lässt sich nicht rückgängig machen.</translation>
    </message>
    <message>
        <source>What it is used for</source>
        <translation>Wozu es dient</translation>
    </message>
    <message>
        <source>What should happen to it?</source>
        <translation>Was soll damit geschehen?</translation>
    </message>
    <message>
        <source>Choose a device in the list to see what is on it and what should happen to it.</source>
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
        <source>Known as</source>
        <translation>Bekannt als</translation>
    </message>
    <message>
        <source>On it</source>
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
        <source>Parts</source>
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
        <source>Read</source>
        <translation>Gelesen</translation>
    </message>
    <message>
        <source>This is the system disk</source>
        <translation>Das ist die Systemplatte</translation>
    </message>
    <message>
        <source>The operating system is on it. It cannot be chosen.</source>
        <translation>Das Betriebssystem liegt darauf. Sie ist nicht wählbar.</translation>
    </message>
    <message>
        <source>This disk is in use</source>
        <translation>Diese Platte ist in Gebrauch</translation>
    </message>
    <message>
        <source>It is mounted, so it is not formatted. Unmount it first, or use the mode “Use as mounted”.</source>
        <translation>Sie ist eingehängt und wird daher nicht formatiert. Zuerst aushängen, oder „Wie eingehängt“ wählen.</translation>
    </message>
    <message>
        <source>This disk is in place</source>
        <translation>Diese Platte ist eingerichtet</translation>
    </message>
    <message>
        <source>Howdah made the filesystem that is on it; it is mounted, never formatted again.</source>
        <translation>Howdah hat das Dateisystem darauf angelegt; es wird eingehängt und nie wieder formatiert.</translation>
    </message>
    <message>
        <source>This disk is read-only</source>
        <translation>Platte ist schreibgeschützt</translation>
    </message>
    <message>
        <source>Nothing can be written to it.</source>
        <translation>Auf sie lässt sich nichts schreiben.</translation>
    </message>
    <message>
        <source>This disk could not be read</source>
        <translation>Diese Platte war nicht lesbar</translation>
    </message>
    <message>
        <source>Nobody knows what it carries, so it is not formatted. The kernel’s log of the host says more.</source>
        <translation>Niemand weiß, was sie enthält, daher wird sie nicht formatiert. Das Kernel-Log des Hosts sagt mehr.</translation>
    </message>
    <message>
        <source>This disk holds data</source>
        <translation>Diese Platte enthält Daten</translation>
    </message>
    <message>
        <source>It may be erased, and nothing is to be put on it.</source>
        <translation>Sie darf gelöscht werden, und nichts soll darauf.</translation>
    </message>
    <message>
        <source>It is left alone.</source>
        <translation>Sie bleibt unberührt.</translation>
    </message>
    <message>
        <source>This disk is blank</source>
        <translation>Diese Platte ist leer</translation>
    </message>
    <message>
        <source>Leave it alone</source>
        <translation>In Ruhe lassen</translation>
    </message>
    <message>
        <source>Use it for %1</source>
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
        <source>Withdraw a permission</source>
        <translation>Erlaubnis zurücknehmen</translation>
    </message>
    <message>
        <source>This disk is used as it is</source>
        <translation>Diese Platte wird genutzt, wie sie ist</translation>
    </message>
    <message>
        <source>It is mounted at %1. Only the owner of that directory is set.</source>
        <translation>Sie ist auf %1 eingehängt. Nur der Besitzer dieses Verzeichnisses wird gesetzt.</translation>
    </message>
    <message>
        <source>Type the serial number to allow erasing:</source>
        <translation>Um das Löschen zu erlauben, die Seriennummer eintippen:</translation>
    </message>
    <message>
        <source>It will not be formatted: %1 is on it. Choose another one, or allow erasing it.</source>
        <translation>Sie wird nicht formatiert: %1 ist darauf. Eine andere wählen, oder das Löschen erlauben.</translation>
    </message>
    <message>
        <source>It will be erased in Deploy. All that is on it will be lost: %1, %2.</source>
        <translation>Sie wird beim Ausrollen gelöscht. Alles darauf geht verloren: %1, %2.</translation>
    </message>
    <message>
        <source>It will be formatted in Deploy; nothing will be lost.</source>
        <translation>Sie wird beim Ausrollen formatiert; nichts geht verloren.</translation>
    </message>
    <message>
        <source>Type the name it is known as to allow erasing:</source>
        <translation>Um das Löschen zu erlauben, den Namen eintippen, unter dem sie bekannt ist:</translation>
    </message>
    <message>
        <source>&amp;Use for data</source>
        <translation>&amp;Für Daten nutzen</translation>
    </message>
    <message>
        <source>Deploy formats these blank disks, mounts them at %1 and stores the data directory there:</source>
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
        <source>What is on it</source>
        <translation>Inhalt</translation>
    </message>
    <message>
        <source>Mounted at</source>
        <translation>Eingehängt auf</translation>
    </message>
    <message>
        <source>Will become</source>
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
        <source>As it is on the host</source>
        <translation>Wie es auf dem Host ist</translation>
    </message>
    <message>
        <source>As it will be</source>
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
        <source>the system disk: choose another one</source>
        <translation>die Systemplatte: eine andere wählen</translation>
    </message>
    <message>
        <source>mounted at %1</source>
        <translation>eingehängt auf %1</translation>
    </message>
    <message>
        <source>%1, in place</source>
        <translation>%1, vorhanden</translation>
    </message>
    <message>
        <source>it is read-only</source>
        <translation>schreibgeschützt</translation>
    </message>
    <message>
        <source>it could not be read</source>
        <translation>es war nicht lesbar</translation>
    </message>
    <message>
        <source>holds data: %1</source>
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
        <source>%n part(s)</source>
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
        <source>no extra disk</source>
        <translation>keine Zusatzplatte</translation>
    </message>
    <message>
        <source>not chosen</source>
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
        <source>no device chosen</source>
        <translation>kein Gerät gewählt</translation>
    </message>
    <message>
        <source>not there</source>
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
        <source>left alone; may be erased</source>
        <translation>unberührt; Löschen erlaubt</translation>
    </message>
    <message>
        <source>%1, format %2</source>
        <translation>%1, %2 formatieren</translation>
    </message>
    <message>
        <source>erased, %1, format %2</source>
        <translation>gelöscht, %1, %2 formatieren</translation>
    </message>
    <message>
        <source>not decided</source>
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
        <source>Choose alike on all h&amp;osts</source>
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
        <source>No extra disk</source>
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
        <source>What is done with the disks</source>
        <translation>Was mit den Platten geschieht</translation>
    </message>
    <message>
        <source>Filesystem</source>
        <translation>Dateisystem</translation>
    </message>
    <message>
        <source>Change what is done with the disks</source>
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
        <source>stored by name of the hardware, so a changed order does no harm</source>
        <translation>nach Namen der Hardware gespeichert, eine andere Reihenfolge schadet also nicht</translation>
    </message>
    <message>
        <source>Devices of the database hosts</source>
        <translation>Geräte der Datenbank-Hosts</translation>
    </message>
    <message>
        <source>the data stay on the system disk</source>
        <translation>die Daten bleiben auf der Systemplatte</translation>
    </message>
    <message>
        <source>the same on every database host</source>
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
        <source>Choose alike on all hosts</source>
        <translation>Auf allen Hosts gleich wählen</translation>
    </message>
    <message>
        <source>there is no database host yet</source>
        <translation>es gibt noch keinen Datenbank-Host</translation>
    </message>
    <message>
        <source>Add database hosts on the page Hosts; their devices are listed here.</source>
        <translation>Auf der Seite Hosts Datenbank-Hosts hinzufügen; hier stehen dann deren Geräte.</translation>
    </message>
    <message>
        <source>&amp;Read devices</source>
        <translation>Geräte &amp;lesen</translation>
    </message>
    <message>
        <source>There is no database host yet.</source>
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
        <source>&amp;Adopt into the project</source>
        <translation>Ins Projekt ü&amp;bernehmen</translation>
    </message>
    <message>
        <source>A&amp;pply to the cluster…</source>
        <translation>Auf den Cluster &amp;anwenden…</translation>
    </message>
    <message>
        <source>Drift: %1</source>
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
        <source>No member tells its configuration now.</source>
        <translation>Kein Mitglied nennt gerade seine Konfiguration.</translation>
    </message>
    <message>
        <source>The cluster is configured as the project says.</source>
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
        <source>A project cannot say that</source>
        <translation>Das kann ein Projekt nicht ausdrücken</translation>
    </message>
    <message>
        <source>Read-only is on</source>
        <translation>Nur-Lesen ist an</translation>
    </message>
    <message>
        <source>Adopt %1</source>
        <translation>%1 übernehmen</translation>
    </message>
    <message>
        <source>&amp;Apply</source>
        <translation>&amp;Anwenden</translation>
    </message>
    <message>
        <source>Comes from</source>
        <translation>Stammt aus</translation>
    </message>
    <message>
        <source>Nothing differs, as far as it is seen; what PostgreSQL goes by on %1 is not known.</source>
        <translation>Soweit zu sehen ist, weicht nichts ab; wonach sich PostgreSQL auf %1 richtet, ist nicht bekannt.</translation>
    </message>
    <message>
        <source>Patroni’s configuration</source>
        <translation>Patronis Konfiguration</translation>
    </message>
    <message>
        <source>Review shows the step that sets it back</source>
        <translation>„Prüfen“ zeigt den Schritt, der es zurücksetzt</translation>
    </message>
    <message>
        <source>Of Patroni’s dynamic configuration, what the next Deploy would set; and what each member’s PostgreSQL goes by. “Compare everything” looks at files, packages and services, too.</source>
        <translation>Von Patronis dynamischer Konfiguration das, was das nächste Ausrollen setzen würde, und wonach sich das PostgreSQL jedes Mitglieds richtet. „Alles vergleichen“ sieht auch Dateien, Pakete und Dienste an.</translation>
    </message>
    <message>
        <source>Reading the hosts’ size, from which Deploy computes settings…</source>
        <translation>Die Größe der Hosts wird gelesen, aus der das Ausrollen Einstellungen berechnet …</translation>
    </message>
    <message>
        <source>Nothing differs of what the project names. What Deploy computes from the hosts’ size could not be compared: not every host was read.</source>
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
        <source>Events on a time line</source>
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
        <source>Watched</source>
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
        <source>Lane</source>
        <translation>Spur</translation>
    </message>
    <message>
        <source>What happened</source>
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
        <source>Type the cluster’s name, %1, to allow the failover:</source>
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
        <source>This can lose committed data</source>
        <translation>Dabei können bestätigte Daten verloren gehen</translation>
    </message>
    <message>
        <source>There is no leader, and nobody knows what the last one wrote.</source>
        <translation>Es gibt keinen Leader, und niemand weiß, was der letzte geschrieben hat.</translation>
    </message>
    <message>
        <source>There is no leader, and %1 cannot be asked what it wrote last. Bringing %1 back is the safer way.</source>
        <translation>Es gibt keinen Leader, und %1 kann nicht gefragt werden, was dort zuletzt geschrieben wurde. %1 zurückzuholen ist der sicherere Weg.</translation>
    </message>
    <message>
        <source>What you lose</source>
        <translation>Was verloren geht</translation>
    </message>
    <message>
        <source>The old leader is switched off or cut off from all c&amp;lients.</source>
        <translation>Der alte Leader ist abgeschaltet oder von allen C&amp;lients getrennt.</translation>
    </message>
    <message>
        <source>%1 is switched off or cut off from all c&amp;lients.</source>
        <translation>%1 ist abgeschaltet oder von allen C&amp;lients getrennt.</translation>
    </message>
    <message>
        <source>Otherwise two leaders may take writes at the same time.</source>
        <translation>Sonst nehmen womöglich zwei Leader zugleich Schreibzugriffe an.</translation>
    </message>
    <message>
        <source>No member can take over.</source>
        <translation>Kein Mitglied kann übernehmen.</translation>
    </message>
    <message>
        <source>How much is not known: no sample of the last leader is here.</source>
        <translation>Wie viel, ist unbekannt: vom letzten Leader liegt keine Messung vor.</translation>
    </message>
    <message>
        <source>At least %1 of WAL, measured against the last sample of %2 (%3). What %2 wrote after that is unknown.</source>
        <translation>Mindestens %1 WAL, verglichen mit der letzten Messung von %2 (%3). Was %2 danach schrieb, ist unbekannt.</translation>
    </message>
    <message>
        <source>Fail over to %1</source>
        <translation>Failover auf %1</translation>
    </message>
    <message>
        <source>Choose a member that can take over.</source>
        <translation>Ein Mitglied wählen, das übernehmen kann.</translation>
    </message>
    <message>
        <source>Tick that the old leader is switched off first.</source>
        <translation>Zuerst bestätigen, dass der alte Leader abgeschaltet ist.</translation>
    </message>
    <message>
        <source>Nothing up to the last sample of %1 (%2). What %1 wrote after that is unknown.</source>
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
        <source>Show in the &amp;log</source>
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
        <source>The line that says it</source>
        <translation>Die Zeile, die es sagt</translation>
    </message>
    <message>
        <source>&amp;Other ways out</source>
        <translation>Andere Ausw&amp;ege</translation>
    </message>
    <message>
        <source>Open the log of the step</source>
        <translation>Log des Schritts öffnen</translation>
    </message>
    <message>
        <source>Copy for a report</source>
        <translation>Für Bericht kopieren</translation>
    </message>
    <message>
        <source>Save the logs…</source>
        <translation>Logs speichern…</translation>
    </message>
    <message>
        <source>Compares the hosts again and runs what is left</source>
        <translation>Vergleicht die Hosts erneut und führt den Rest aus</translation>
    </message>
    <message>
        <source>The other hosts are still at work; what is left can be run after them</source>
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
        <source>Read on %1 in step %2, %3</source>
        <translation>Gelesen auf %1 in Schritt %2, %3</translation>
    </message>
    <message>
        <source>Howdah does not know the fix. The log above the failure has everything that the host said.</source>
        <translation>Howdah kennt keine Abhilfe. Das Log vor dem Fehler hat alles, was der Host gesagt hat.</translation>
    </message>
    <message>
        <source>The fix: %1</source>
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
        <source>The fix:</source>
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
        <source>&amp;Read again</source>
        <translation>Neu &amp;lesen</translation>
    </message>
    <message>
        <source>Configuration files of %1</source>
        <translation>Konfigurationsdateien von %1</translation>
    </message>
    <message>
        <source>File</source>
        <translation>Datei</translation>
    </message>
    <message>
        <source>Content of the file</source>
        <translation>Inhalt der Datei</translation>
    </message>
    <message>
        <source>&amp;File</source>
        <translation>&amp;Datei</translation>
    </message>
    <message>
        <source>reading…</source>
        <translation>wird gelesen…</translation>
    </message>
    <message>
        <source>none of the files is there</source>
        <translation>keine der Dateien ist da</translation>
    </message>
    <message>
        <source>read at %1</source>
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
        <source>&amp;Keep fresh</source>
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
        <source>I have read this and deploy nevertheless</source>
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
        <source>Give back the adopted servers of %1</source>
        <translation>Die übernommenen Server von %1 zurückgeben</translation>
    </message>
    <message>
        <source>Undoes the adoption: Patroni stops on every member, and the original servers start again with their own settings and the current data.</source>
        <translation>Macht die Übernahme rückgängig: Patroni wird auf jedem Mitglied angehalten, und die ursprünglichen Server starten wieder, mit ihren eigenen Einstellungen und den aktuellen Daten.</translation>
    </message>
    <message>
        <source>&amp;Give back now</source>
        <translation>Jetzt &amp;zurückgeben</translation>
    </message>
    <message>
        <source>No server is adopted</source>
        <translation>Kein Server ist übernommen</translation>
    </message>
    <message>
        <source>All clients will be disconnected</source>
        <translation>Die Verbindungen aller Clients werden getrennt</translation>
    </message>
    <message>
        <source>Afterwards they must connect to the original primary directly. Howdah&apos;s load balancers and automatic failover no longer work.</source>
        <translation>Danach müssen sie sich direkt mit dem ursprünglichen Primary verbinden. Die Load-Balancer und der automatische Failover von Howdah funktionieren dann nicht mehr.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::HelpWindow</name>
    <message>
        <source>Howdah&apos;s manual</source>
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
        <source>No page has this.</source>
        <translation>Das steht auf keiner Seite.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::HistoryStrip</name>
    <message>
        <source>Last 7 days: %1 of %2 six-hour spans watched, %3 with a problem, %4 with a warning</source>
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
        <source>Leave out for now</source>
        <translation>Vorerst auslassen</translation>
    </message>
    <message>
        <source>Copy</source>
        <translation>Kopieren</translation>
    </message>
    <message>
        <source>Copy the fingerprint</source>
        <translation>Fingerabdruck kopieren</translation>
    </message>
    <message>
        <source>On its console:</source>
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
        <source>Is this really %1%2?</source>
        <translation>Ist das wirklich %1%2?</translation>
    </message>
    <message>
        <source>%1  ·  question %2</source>
        <translation>%1  ·  Frage %2</translation>
    </message>
    <message>
        <source>Its host key is not in your known_hosts file. Until you decide, Howdah sends it no password and no key.</source>
        <translation>Der Host-Schlüssel steht nicht in Ihrer known_hosts. Bis zur Entscheidung sendet Howdah weder Passwort noch Schlüssel.</translation>
    </message>
    <message>
        <source>Fingerprint %1</source>
        <translation>Fingerabdruck %1</translation>
    </message>
    <message>
        <source>The pasted fingerprint is another one. Do not go on: somebody may stand between you and the host.</source>
        <translation>Der eingefügte Fingerabdruck ist ein anderer. Nicht fortfahren: jemand könnte zwischen Ihnen und dem Host stehen.</translation>
    </message>
    <message>
        <source>That is no SHA256 fingerprint. Paste the line that the command above prints.</source>
        <translation>Das ist kein SHA256-Fingerabdruck. Einzufügen ist die Zeile, die der Befehl oben ausgibt.</translation>
    </message>
    <message>
        <source>%1 is not asked until you decide.</source>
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
        <source>A deployment is running; it asks the hosts by itself.</source>
        <translation>Ein Rollout läuft; er fragt die Hosts selbst.</translation>
    </message>
    <message>
        <source>There is no host yet.</source>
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
        <source>What was taken</source>
        <translation>Was übernommen wurde</translation>
    </message>
    <message>
        <source>What to know</source>
        <translation>Gut zu wissen</translation>
    </message>
    <message>
        <source>Make the &amp;project</source>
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
        <source>Choose an inventory of Ansible with its variables, pigsty.yml, or a patroni.yml with what patronictl list prints; or drop them here. Nothing is made before you have seen what was taken.</source>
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
        <source>where the files hold several</source>
        <translation>wenn die Dateien mehrere enthalten</translation>
    </message>
    <message>
        <source>&amp;Summary</source>
        <translation>&amp;Zusammenfassung</translation>
    </message>
    <message>
        <source>File &amp;beside project</source>
        <translation>Datei &amp;neben Projekt</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ImportPreview</name>
    <message>
        <source>Your file</source>
        <translation>Ihre Datei</translation>
    </message>
    <message>
        <source>The project</source>
        <translation>Das Projekt</translation>
    </message>
    <message>
        <source>Which of the files</source>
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
        <source>Look &amp;inside</source>
        <translation>H&amp;ineinsehen</translation>
    </message>
    <message>
        <source>Mounts it read-only on its host, without replaying its journal, reads, and lets it go again</source>
        <translation>Hängt es auf seinem Host nur lesend ein, ohne sein Journal nachzuspielen, liest und hängt es wieder aus</translation>
    </message>
    <message>
        <source>&amp;Stop</source>
        <translation>A&amp;nhalten</translation>
    </message>
    <message>
        <source>Look &amp;inside again</source>
        <translation>Erneut h&amp;ineinsehen</translation>
    </message>
    <message>
        <source>%1 is mounting it read-only and reading…</source>
        <translation>%1 hängt es nur lesend ein und liest…</translation>
    </message>
    <message>
        <source>Looked inside at %1 by a read-only mount, since removed.</source>
        <translation>Um %1 durch nur lesendes Einhängen angesehen, inzwischen ausgehängt.</translation>
    </message>
    <message>
        <source>Found inside: a PostgreSQL %1 data directory</source>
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
        <source>it was not shut down, so its WAL is needed to open it</source>
        <translation>nicht sauber beendet; zum Öffnen ist sein WAL nötig</translation>
    </message>
    <message>
        <source>System id</source>
        <translation>System-ID</translation>
    </message>
    <message>
        <source>The filesystem is empty</source>
        <translation>Das Dateisystem ist leer</translation>
    </message>
    <message>
        <source>No PostgreSQL data directory inside</source>
        <translation>Kein Datenverzeichnis von PostgreSQL darin</translation>
    </message>
    <message>
        <source>In it</source>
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
        <source>%1, the leader is on %2</source>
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
        <source>HAProxy runs</source>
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
        <source>%1 s against this computer</source>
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
        <source>it</source>
        <translation>Mitglied</translation>
    </message>
    <message>
        <source>writes stop until it is back</source>
        <translation>Schreiben ruht, bis es zurück ist</translation>
    </message>
    <message>
        <source>only this member, no failover</source>
        <translation>nur dieses Mitglied, kein Failover</translation>
    </message>
    <message>
        <source>If %1 takes over</source>
        <translation>Wenn %1 übernimmt</translation>
    </message>
    <message>
        <source>At least %1 of WAL are lost, measured against a sample of %2 that is %3. What %2 wrote after that is unknown.</source>
        <translation>Mindestens %1 WAL gehen verloren, verglichen mit einer Messung von %2 (%3). Was %2 danach schrieb, ist unbekannt.</translation>
    </message>
    <message>
        <source>What would be lost is not known: no sample of the last leader is here.</source>
        <translation>Was verloren ginge, ist unbekannt: vom letzten Leader liegt keine Messung vor.</translation>
    </message>
    <message>
        <source>Fail over to %1…</source>
        <translation>Failover auf %1…</translation>
    </message>
    <message>
        <source>If %1 dies now</source>
        <translation>Wenn %1 jetzt stirbt</translation>
    </message>
    <message>
        <source>can take over: %1</source>
        <translation>kann übernehmen: %1</translation>
    </message>
    <message>
        <source>cannot: %1</source>
        <translation>kann nicht: %1</translation>
    </message>
    <message>
        <source>Replay lag</source>
        <translation>Rückstand</translation>
    </message>
    <message>
        <source>%1, of it %2 not received</source>
        <translation>%1, davon %2 nicht empfangen</translation>
    </message>
    <message>
        <source>Sessions</source>
        <translation>Sitzungen</translation>
    </message>
    <message>
        <source>Readers</source>
        <translation>Leser</translation>
    </message>
    <message>
        <source>none, out of rotation: %1</source>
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
        <source>gets readers</source>
        <translation>bekommt Leser</translation>
    </message>
    <message>
        <source>no readers: %1</source>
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
        <source>The configuration files on this host</source>
        <translation>Die Konfigurationsdateien auf diesem Host</translation>
    </message>
    <message>
        <source>Copy these facts</source>
        <translation>Diese Angaben kopieren</translation>
    </message>
    <message>
        <source>&amp;SSH terminal</source>
        <translation>&amp;SSH-Terminal</translation>
    </message>
    <message>
        <source>Old copies, which stay until you remove them: %1</source>
        <translation>Alte Kopien, die bleiben, bis Sie sie entfernen: %1</translation>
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
        <source>The file is too large to be shown: %1</source>
        <translation>Die Datei ist zu groß für die Anzeige: %1</translation>
    </message>
    <message>
        <source>Lost: %1</source>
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
        <source>Waits for %1</source>
        <translation>Wartet auf %1</translation>
    </message>
    <message>
        <source>Waits</source>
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
        <source>Not reached</source>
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
        <source>Stopped in: %1</source>
        <translation>Angehalten in: %1</translation>
    </message>
    <message>
        <source>Cannot go on</source>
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
        <source>waits</source>
        <translation>wartet</translation>
    </message>
    <message>
        <source>waits for %1</source>
        <translation>wartet auf %1</translation>
    </message>
    <message>
        <source>Progress of the hosts</source>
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
        <source>%1 fell silent at %2; %3 took over about %4 later.</source>
        <translation>%1 verstummte am %2; %3 übernahm etwa %4 später.</translation>
    </message>
    <message>
        <source>%1 took over from %2 at %3.</source>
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
        <source>Steps under way are ended cleanly on the hosts; you can resume later: what is done is found again.</source>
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
        <source>%1 is still under way.</source>
        <translation>%1 ist noch im Gange.</translation>
    </message>
    <message>
        <source>Keep watching</source>
        <translation>Weiter zusehen</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Still at work</source>
        <translation>Noch bei der Arbeit</translation>
    </message>
    <message>
        <source>What a host was asked for goes on there. Steps that have not begun are left out: ask for the same again to go on with them. Only a restore goes on without its window until the cluster has a leader.</source>
        <translation>Was von einem Host verlangt wurde, läuft dort weiter. Noch nicht begonnene Schritte entfallen: Verlangen Sie dasselbe noch einmal, um damit fortzufahren. Nur eine Wiederherstellung läuft ohne ihr Fenster weiter, bis der Cluster einen Leader hat.</translation>
    </message>
    <message>
        <source>Automatic failover is paused until %1.</source>
        <translation>Der automatische Failover ist bis %1 angehalten.</translation>
    </message>
    <message>
        <source>This window would resume it. Without it the pause goes on until somebody resumes it: if the leader dies, nobody takes over.</source>
        <translation>Dieses Fenster würde ihn fortsetzen. Ohne es dauert die Pause, bis jemand sie beendet: Fällt der Leader aus, übernimmt niemand.</translation>
    </message>
    <message>
        <source>Cancel</source>
        <translation>Abbrechen</translation>
    </message>
    <message>
        <source>Leave it paused</source>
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
        <source>Nothing is called so.</source>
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
        <source>%1 opened it, last known at %2 (process %3). Whoever saves last wins; the other&apos;s changes are lost.</source>
        <translation>%1 hat es geöffnet, zuletzt bekannt um %2 (Prozess %3). Wer zuletzt speichert, gewinnt; die Änderungen des anderen gehen verloren.</translation>
    </message>
    <message>
        <source>Open read-only</source>
        <translation>Nur lesend öffnen</translation>
    </message>
    <message>
        <source>Go on anyway</source>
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
        <source>Ctrl+F; F3 and Shift+F3 go on</source>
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
        <source>Save the logs</source>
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
        <source>%1 is not run: it needs “%2”</source>
        <translation>%1 läuft nicht: braucht „%2“</translation>
    </message>
</context>
<context>
    <name>howdah::ui::LogView</name>
    <message>
        <source>Follow the newest line (End)</source>
        <translation>Der neuesten Zeile folgen (Ende)</translation>
    </message>
    <message>
        <source>Follow the newest line</source>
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
        <source>Journal</source>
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
        <source>Find in the log</source>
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
        <source>“%1” is no moment: write %2</source>
        <translation>„%1“ ist kein Zeitpunkt: Schreiben Sie %2</translation>
    </message>
    <message>
        <source>Lines of %1 are missing. %2</source>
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
        <source>not all before %1</source>
        <translation>vor %1 nicht alle</translation>
    </message>
    <message>
        <source>Earlier lines of this host were not read</source>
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
        <source>&amp;Give back adopted servers…</source>
        <translation>Übern&amp;ommene Server zurückgeben…</translation>
    </message>
    <message>
        <source>The cluster runs without TLS</source>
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
        <source>Check finished: %1 of %2 hosts in %3</source>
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
        <source>not a file yet</source>
        <translation>noch keine Datei</translation>
    </message>
    <message>
        <source>changed, not saved</source>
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
        <source>not reached</source>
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
        <source>Secrets: sealed file</source>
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
        <source>waits for its passphrase</source>
        <translation>wartet auf die Passphrase</translation>
    </message>
    <message>
        <source>Under way: %1</source>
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
        <source>Readers</source>
        <translation>Leser</translation>
    </message>
</context>
<context>
    <name>howdah::ui::MembersTable</name>
    <message>
        <source>Members of the cluster</source>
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
        <source>With read-only on, nothing is changed on any host: no deployment, no operation.</source>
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
        <source>Write a moment as 2026-05-01 14:05:30, with +02:00 or UTC if it is not this computer’s time.</source>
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
        <source>Read-only is on</source>
        <translation>„Nur lesend“ ist an</translation>
    </message>
    <message>
        <source>The hosts have not answered yet</source>
        <translation>Die Hosts haben noch nicht geantwortet</translation>
    </message>
    <message>
        <source>No host answers</source>
        <translation>Kein Host antwortet</translation>
    </message>
    <message>
        <source>Select a database host first</source>
        <translation>Zuerst einen Datenbank-Host wählen</translation>
    </message>
    <message>
        <source>%1 is not reached</source>
        <translation>%1 wird nicht erreicht</translation>
    </message>
    <message>
        <source>Back up %1 now</source>
        <translation>%1 jetzt sichern</translation>
    </message>
    <message>
        <source>There is no backup repository</source>
        <translation>Es gibt kein Backup-Repository</translation>
    </message>
    <message>
        <source>There is no leader to back up</source>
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
        <source>No member tells the configuration</source>
        <translation>Kein Mitglied nennt die Konfiguration</translation>
    </message>
    <message>
        <source>Cancel the &amp;switchover</source>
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
        <source>&amp;Cancel the switchover…</source>
        <translation>Switchover &amp;absagen…</translation>
    </message>
    <message>
        <source>&amp;Edit config…</source>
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
        <source>&amp;Backup now…</source>
        <translation>&amp;Backup jetzt…</translation>
    </message>
    <message>
        <source>Lo&amp;gs</source>
        <translation>Lo&amp;gs</translation>
    </message>
    <message>
        <source>Copy &amp;facts</source>
        <translation>&amp;Fakten kopieren</translation>
    </message>
    <message>
        <source>Open Monitor first: it asks the hosts how they are</source>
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
        <source>Cancel the rest&amp;art…</source>
        <translation>Neustart &amp;absagen…</translation>
    </message>
    <message>
        <source>&amp;Drift…</source>
        <translation>Ab&amp;weichung…</translation>
    </message>
    <message>
        <source>Where the cluster is not as the project says</source>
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
        <source>Cancel the &amp;restart</source>
        <translation>&amp;Neustart absagen</translation>
    </message>
    <message>
        <source>SSH terminal</source>
        <translation>SSH-Terminal</translation>
    </message>
    <message>
        <source>No terminal program was found on this computer.</source>
        <translation>Auf diesem Rechner wurde kein Terminalprogramm gefunden.</translation>
    </message>
    <message>
        <source>This reaches %1:
%2</source>
        <translation>So ist %1 erreichbar:
%2</translation>
    </message>
    <message>
        <source>Cop&amp;y the command</source>
        <translation>Befehl &amp;kopieren</translation>
    </message>
    <message>
        <source>Reco&amp;ver…</source>
        <translation>Wieder&amp;anlauf…</translation>
    </message>
    <message>
        <source>After a loss of power, or of etcd’s quorum: what every host has left, and what brings it back</source>
        <translation>Nach einem Stromausfall oder dem Verlust des etcd-Quorums: was jeder Host noch hat, und was den Cluster zurückbringt</translation>
    </message>
    <message>
        <source>Start or stop ser&amp;vices…</source>
        <translation>&amp;Dienste starten oder anhalten…</translation>
    </message>
    <message>
        <source>Start or stop what runs on %1</source>
        <translation>Starten oder anhalten, was auf %1 läuft</translation>
    </message>
    <message>
        <source>C&amp;onfiguration files</source>
        <translation>K&amp;onfigurationsdateien</translation>
    </message>
    <message>
        <source>Take %1 back to a moment, or make a copy as of then</source>
        <translation>%1 auf einen Zeitpunkt zurücksetzen, oder eine Kopie von diesem Stand anlegen</translation>
    </message>
    <message>
        <source>There is no leader: recover the cluster first</source>
        <translation>Es gibt keinen Leader: zuerst den Cluster wieder anfahren</translation>
    </message>
    <message>
        <source>Res&amp;tore…</source>
        <translation>&amp;Wiederherstellen…</translation>
    </message>
    <message>
        <source>Connec&amp;t…</source>
        <translation>Verb&amp;inden …</translation>
    </message>
    <message>
        <source>What an application is told to get in</source>
        <translation>Was eine Anwendung braucht, um hineinzukommen</translation>
    </message>
    <message>
        <source>Activit&amp;y</source>
        <translation>Aktivit&amp;ät</translation>
    </message>
    <message>
        <source>What its sessions do, and who blocks whom</source>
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
        <source>Report for a&amp;udits…</source>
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
        <source>Asking…</source>
        <translation>Fragt…</translation>
    </message>
    <message>
        <source>Not reached</source>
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
        <source>Waiting for the hosts’ first answers.</source>
        <translation>Wartet auf die ersten Antworten der Hosts.</translation>
    </message>
    <message>
        <source>Every member runs, and every host answers.</source>
        <translation>Jedes Mitglied läuft, und jeder Host antwortet.</translation>
    </message>
    <message>
        <source>Resumes at %1.</source>
        <translation>Geht um %1 weiter.</translation>
    </message>
    <message>
        <source>The pause was to end at %1, and no window watched the cluster then.</source>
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
        <source>%1 does not answer: %2.</source>
        <translation>%1 antwortet nicht: %2.</translation>
    </message>
    <message>
        <source>Patroni on %1 does not answer.</source>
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
        <source>%1 of %2 hosts answer</source>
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
        <source>for other use</source>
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
        <source>Read and write, on the leader</source>
        <translation>Lesen und Schreiben, auf dem Leader</translation>
    </message>
    <message>
        <source>Read only, on the replicas</source>
        <translation>Nur Lesen, auf den Replikas</translation>
    </message>
    <message>
        <source>If etcd members fail</source>
        <translation>Wenn etcd-Mitglieder ausfallen</translation>
    </message>
    <message>
        <source>Without etcd nobody can be leader.</source>
        <translation>Ohne etcd kann niemand Leader sein.</translation>
    </message>
    <message>
        <source>The one member is needed: without it there is no leader, and the databases turn read-only.</source>
        <translation>Das eine Mitglied wird gebraucht: ohne es gibt es keinen Leader, und die Datenbanken werden schreibgeschützt.</translation>
    </message>
    <message>
        <source>%1 of %2 are needed. With fewer there is no leader: after ttl the databases turn read-only.</source>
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
        <source>Clients need every member’s address and target_session_attrs; old drivers do not have it.</source>
        <translation>Clients brauchen die Adressen aller Mitglieder und target_session_attrs; alte Treiber kennen es nicht.</translation>
    </message>
    <message>
        <source>Clients that name all of them go on with the next; others need a floating address, which Howdah does not set up.</source>
        <translation>Clients, die alle nennen, nehmen den nächsten; andere brauchen eine wandernde Adresse, die Howdah nicht einrichtet.</translation>
    </message>
    <message>
        <source>Who is let in</source>
        <translation>Wer Zugang hat</translation>
    </message>
    <message>
        <source>Only the hosts of the cluster: no client network is named on the page PostgreSQL.</source>
        <translation>Nur die Hosts des Clusters: auf der Seite „PostgreSQL“ ist kein Client-Netz genannt.</translation>
    </message>
    <message>
        <source>Clients of %1, with a password.</source>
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
        <source>Change the statistics page’s address</source>
        <translation>Adresse der Statistikseite ändern</translation>
    </message>
    <message>
        <source>&amp;User</source>
        <translation>Benu&amp;tzer</translation>
    </message>
    <message>
        <source>Empty: no password is asked. With a user, Howdah makes one; it is on the page PostgreSQL.</source>
        <translation>Leer: ohne Passwort. Für einen Benutzer erzeugt Howdah eines; es steht auf der Seite „PostgreSQL“.</translation>
    </message>
    <message>
        <source>Change the statistics page’s user</source>
        <translation>Benutzer der Statistikseite ändern</translation>
    </message>
    <message>
        <source>How clients connect</source>
        <translation>Wie sich Clients verbinden</translation>
    </message>
    <message>
        <source>As soon as there is a PostgreSQL host.</source>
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
        <source>etcd, Patroni, replication and clients, with a CA that Howdah makes for this cluster. A cluster that runs without TLS stays so.</source>
        <translation>etcd, Patroni, Replikation und Clients, mit einer CA, die Howdah für diesen Cluster anlegt. Ein Cluster, der ohne TLS läuft, bleibt so.</translation>
    </message>
    <message>
        <source>Change the encryption</source>
        <translation>Verschlüsselung ändern</translation>
    </message>
    <message>
        <source>Clients may also come &amp;without TLS</source>
        <translation>Clients dürfen auch &amp;ohne TLS kommen</translation>
    </message>
    <message>
        <source>Old clients</source>
        <translation>Alte Clients</translation>
    </message>
    <message>
        <source>For drivers that know no TLS. Members always use it.</source>
        <translation>Für Treiber, die kein TLS können. Mitglieder verwenden es immer.</translation>
    </message>
    <message>
        <source>Change the encryption of clients</source>
        <translation>Verschlüsselung der Clients ändern</translation>
    </message>
    <message>
        <source>By which clients come, besides the hosts’ own: they stand in the certificates.</source>
        <translation>Unter denen Clients kommen, neben denen der Hosts: Sie stehen in den Zertifikaten.</translation>
    </message>
    <message>
        <source>Change the names in the certificates</source>
        <translation>Namen in den Zertifikaten ändern</translation>
    </message>
    <message>
        <source>Let in who must come in</source>
        <translation>Einlassen, wer hinein muss</translation>
    </message>
    <message>
        <source>Leave them as they are</source>
        <translation>Lassen, wie sie sind</translation>
    </message>
    <message>
        <source>Where ufw, firewalld or nftables is active: rules of the cluster’s own, for the hosts and the client networks alone. None is switched on or off, and no other rule is changed.</source>
        <translation>Wo ufw, firewalld oder nftables aktiv ist: eigene Regeln des Clusters, nur für die Hosts und die Netze der Clients. Keine Firewall wird ein- oder ausgeschaltet, keine andere Regel geändert.</translation>
    </message>
    <message>
        <source>Change what becomes of firewalls</source>
        <translation>Umgang mit Firewalls ändern</translation>
    </message>
    <message>
        <source>Encr&amp;ypt everything</source>
        <translation>Alles &amp;verschlüsseln</translation>
    </message>
    <message>
        <source>Fur&amp;ther names</source>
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
        <source>The databases go on, but only clients that connect to a member directly, from a client network, reach them. A second load balancer would be named beside it in the connection strings.</source>
        <translation>Die Datenbanken laufen weiter, aber es erreicht sie nur, wer sich aus einem Client-Netz direkt mit einem Mitglied verbindet. Ein zweiter Load-Balancer stünde in den Verbindungszeichenketten daneben.</translation>
    </message>
    <message>
        <source>the same on every host; click a number to change it</source>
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
        <translation>SSH-Be&amp;nutzer</translation>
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
        <source>Used by the other hosts; default: the address</source>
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
        <source>What happens now</source>
        <translation>Was jetzt geschieht</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Lost: %1</source>
        <translation>Verloren: %1</translation>
    </message>
    <message>
        <source>Type %1 to allow this:</source>
        <translation>Zum Erlauben %1 eintippen:</translation>
    </message>
    <message>
        <source>It goes on when this is closed; Events tells how it ends.</source>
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
        <source>Run these commands on that host to start, query and stop the copy. Then you can remove it.</source>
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
        <source>Double-click or F2 to set another value</source>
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
        <source>Computed at Deploy</source>
        <translation>Beim Ausrollen berechnet</translation>
    </message>
    <message>
        <source>Own value</source>
        <translation>Eigener Wert</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ParametersCard</name>
    <message>
        <source>&amp;Set this one</source>
        <translation>Diesen &amp;setzen</translation>
    </message>
    <message>
        <source>Use the computed</source>
        <translation>Berechneten nehmen</translation>
    </message>
    <message>
        <source>Parameters of PostgreSQL</source>
        <translation>Parameter von PostgreSQL</translation>
    </message>
    <message>
        <source>Find, or name another one</source>
        <translation>Suchen oder neu benennen</translation>
    </message>
    <message>
        <source>Find a parameter</source>
        <translation>Parameter suchen</translation>
    </message>
    <message>
        <source>no host was checked yet: computed at Deploy</source>
        <translation>noch kein Host geprüft: beim Ausrollen berechnet</translation>
    </message>
    <message numerus="yes">
        <source>from %n checked host(s)</source>
        <translation>
            <numerusform>von %n geprüften Host</numerusform>
            <numerusform>von %n geprüften Hosts</numerusform>
        </translation>
    </message>
    <message numerus="yes">
        <source>from %1 of %n host(s); the smallest decides</source>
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
        <source>not made yet</source>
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
        <source>Waiting for the keychain or the file of the secrets.</source>
        <translation>Warten auf den Schlüsselbund oder die Datei der Geheimnisse.</translation>
    </message>
    <message>
        <source>Kept in: %1. Missing ones are made at Deploy, or now.</source>
        <translation>Liegt in: %1. Was fehlt, wird beim Ausrollen erzeugt, oder jetzt.</translation>
    </message>
    <message>
        <source>Database owner %1</source>
        <translation>Datenbankbesitzer %1</translation>
    </message>
    <message>
        <source>PostgreSQL’s superuser</source>
        <translation>Superuser von PostgreSQL</translation>
    </message>
    <message>
        <source>Replication role</source>
        <translation>Rolle für Replikation</translation>
    </message>
    <message>
        <source>pg_rewind’s role</source>
        <translation>Rolle für pg_rewind</translation>
    </message>
    <message>
        <source>Patroni’s REST API</source>
        <translation>REST-API von Patroni</translation>
    </message>
    <message>
        <source>Passphrase of the backups</source>
        <translation>Passphrase der Backups</translation>
    </message>
    <message>
        <source>Statistics page, user %1</source>
        <translation>Statistikseite, Benutzer %1</translation>
    </message>
    <message>
        <source>They are made at Deploy, or now, and kept in the keychain or a sealed file.</source>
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
        <source>generated, unless you type one</source>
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
        <source>They are saved in the secret store when you start, before any host is changed.</source>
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
        <source>One host a line: a name and an address, user@host:port, an address alone, or lines of /etc/hosts.</source>
        <translation>Ein Host je Zeile: Name und Adresse, benutzer@host:port, nur eine Adresse, oder Zeilen aus /etc/hosts.</translation>
    </message>
    <message>
        <source>List of hosts</source>
        <translation>Liste der Hosts</translation>
    </message>
    <message>
        <source>What will be added</source>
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
        <source>%1, leave out %2</source>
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
        <source>&amp;Resume after %n minute(s), if this window still watches the cluster then</source>
        <translation>
            <numerusform>Nach %n Minute &amp;fortsetzen, wenn dieses Fenster den Cluster dann noch beobachtet</numerusform>
            <numerusform>Nach %n Minuten &amp;fortsetzen, wenn dieses Fenster den Cluster dann noch beobachtet</numerusform>
        </translation>
    </message>
    <message>
        <source>Howdah reminds you of a pause that lasts longer.</source>
        <translation>An eine längere Pause wird erinnert.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::PlanDialog</name>
    <message>
        <source>cannot be cancelled</source>
        <translation>nicht abbrechbar</translation>
    </message>
    <message>
        <source>Commands</source>
        <translation>Befehle</translation>
    </message>
    <message>
        <source>Steps, in the order in which they run</source>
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
        <source>The same on several hosts</source>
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
        <source>Nothing to do: every host matches the design.</source>
        <translation>Nichts zu tun: jeder Host entspricht dem Entwurf.</translation>
    </message>
    <message>
        <source>BLOCKED: %1</source>
        <translation>BLOCKIERT: %1</translation>
    </message>
    <message>
        <source>lost: %1</source>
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
        <source>is run</source>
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
        <source>clients that write</source>
        <translation>schreibende Clients</translation>
    </message>
    <message>
        <source>clients that only read</source>
        <translation>nur lesende Clients</translation>
    </message>
    <message>
        <source>whoever looks at the statistics</source>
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
        <source>Must be reached by</source>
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
        <source>%1 of %2 ways open</source>
        <translation>%1 von %2 Wegen offen</translation>
    </message>
    <message>
        <source>free there</source>
        <translation>dort frei</translation>
    </message>
    <message>
        <source>members, load balancers</source>
        <translation>Mitglieder, Load-Balancer</translation>
    </message>
    <message>
        <source>at the host’s address, where it has it</source>
        <translation>an der Adresse des Hosts, wo er sie hat</translation>
    </message>
    <message>
        <source>at every address</source>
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
        <source>taken on %1</source>
        <translation>belegt auf %1</translation>
    </message>
    <message>
        <source>by somebody else</source>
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
        <source>reached by all</source>
        <translation>von allen erreicht</translation>
    </message>
    <message>
        <source>on no host</source>
        <translation>auf keinem Host</translation>
    </message>
    <message>
        <source>Patroni’s REST API</source>
        <translation>REST-API von Patroni</translation>
    </message>
    <message>
        <source>etcd, for clients</source>
        <translation>etcd, für Clients</translation>
    </message>
    <message>
        <source>etcd, among members</source>
        <translation>etcd, unter Mitgliedern</translation>
    </message>
    <message>
        <source>HAProxy, to the leader</source>
        <translation>HAProxy, zum Leader</translation>
    </message>
    <message>
        <source>HAProxy, to replicas</source>
        <translation>HAProxy, zu Replikas</translation>
    </message>
    <message>
        <source>HAProxy’s statistics</source>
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
        <source>Where the cluster is made. Later Patroni chooses the leader.</source>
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
        <source>Install all updates before anything else</source>
        <translation>Zuerst alle Updates installieren</translation>
    </message>
    <message>
        <source>&amp;Updates</source>
        <translation>Updates</translation>
    </message>
    <message>
        <source>Change the updates</source>
        <translation>Updates ändern</translation>
    </message>
    <message>
        <source>Restart a host when its updates ask for it</source>
        <translation>Host neu starten, wenn seine Updates es verlangen</translation>
    </message>
    <message>
        <source>Restart</source>
        <translation>Neustart</translation>
    </message>
    <message>
        <source>Hosts restart one after another, and only in Deploy.</source>
        <translation>Hosts starten nacheinander neu, und nur beim Ausrollen.</translation>
    </message>
    <message>
        <source>Change the restarts</source>
        <translation>Neustarts ändern</translation>
    </message>
    <message>
        <source>Set up a time service where none runs</source>
        <translation>Zeitdienst einrichten, wo keiner läuft</translation>
    </message>
    <message>
        <source>Clock</source>
        <translation>Uhr</translation>
    </message>
    <message>
        <source>Leases of etcd and requests to S3 fail when clocks differ.</source>
        <translation>Leases von etcd und Anfragen an S3 scheitern, wenn Uhren abweichen.</translation>
    </message>
    <message>
        <source>Change the time service</source>
        <translation>Zeitdienst ändern</translation>
    </message>
    <message>
        <source>The data directory follows from the cluster’s name.</source>
        <translation>Das Datenverzeichnis folgt aus dem Clusternamen.</translation>
    </message>
    <message>
        <source>Data directory: %1</source>
        <translation>Datenverzeichnis: %1</translation>
    </message>
    <message>
        <source>Data directory: data_%1 in the home of postgres, as the distribution has it</source>
        <translation>Datenverzeichnis: data_%1 im Home von postgres, wie in der Distribution üblich</translation>
    </message>
    <message>
        <source>home of postgres</source>
        <translation>Home von postgres</translation>
    </message>
    <message>
        <source>Data in</source>
        <translation>Daten in</translation>
    </message>
    <message>
        <source>Choose the place of the data</source>
        <translation>Ort der Daten wählen</translation>
    </message>
    <message>
        <source>&amp;Data in</source>
        <translation>Daten &amp;in</translation>
    </message>
    <message>
        <source>Detect damaged pages</source>
        <translation>Beschädigte Seiten erkennen</translation>
    </message>
    <message>
        <source>Checksums</source>
        <translation>Prüfsummen</translation>
    </message>
    <message>
        <source>Change the checksums</source>
        <translation>Prüfsummen ändern</translation>
    </message>
    <message>
        <source>L&amp;ocale</source>
        <translation>L&amp;ocale</translation>
    </message>
    <message>
        <source>Order and kinds of characters. C.UTF-8 is on every host and never changes with an update.</source>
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
        <source>The text of a .sources (deb822) or .repo file, as it is laid down on the hosts.</source>
        <translation>Der Text einer .sources- (deb822) oder .repo-Datei, wie er auf den Hosts abgelegt wird.</translation>
    </message>
    <message>
        <source>Describe the repository</source>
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
        <source>A file on this computer. Empty: the hosts trust the repository already.</source>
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
        <source>Where the vendor’s names differ: component = packages, one a line.</source>
        <translation>Wo der Anbieter andere Namen hat: Komponente = Pakete, eine je Zeile.</translation>
    </message>
    <message>
        <source>Name the vendor’s packages</source>
        <translation>Pakete des Anbieters benennen</translation>
    </message>
    <message>
        <source>Programs in</source>
        <translation>Programme in</translation>
    </message>
    <message>
        <source>Where that build keeps the program postgres. Empty: as the distribution.</source>
        <translation>Wo dieser Build das Programm postgres hat. Leer: wie die Distribution.</translation>
    </message>
    <message>
        <source>Change the place of the programs</source>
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
        <source>The distribution’s own packages</source>
        <translation>Die Pakete der Distribution</translation>
    </message>
    <message>
        <source>PostgreSQL’s repository (PGDG)</source>
        <translation>Das Repository von PostgreSQL (PGDG)</translation>
    </message>
    <message>
        <source>Another repository</source>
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
        <source>Installed on every host, by their names there.</source>
        <translation>Auf jedem Host installiert, mit den dort gültigen Namen.</translation>
    </message>
    <message>
        <source>Name further packages</source>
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
        <source>On: one replica confirms, if there is one</source>
        <translation>An: eine Replika bestätigt, wenn es eine gibt</translation>
    </message>
    <message>
        <source>Strict: without a replica no writes</source>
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
        <source>Lag for failover, at most</source>
        <translation>Rückstand für Failover, höchstens</translation>
    </message>
    <message>
        <source>A replica that is further behind does not become leader by itself.</source>
        <translation>Eine Replika mit mehr Rückstand wird nicht von selbst Leader.</translation>
    </message>
    <message>
        <source>Change the greatest lag</source>
        <translation>Größten Rückstand ändern</translation>
    </message>
    <message>
        <source>Leader’s lock holds</source>
        <translation>Leader-Sperre hält</translation>
    </message>
    <message>
        <source>ttl: after so long without a word from the leader the lock is free.</source>
        <translation>ttl: so lange ohne Meldung des Leaders, dann ist die Sperre frei.</translation>
    </message>
    <message>
        <source>Change the ttl</source>
        <translation>ttl ändern</translation>
    </message>
    <message>
        <source>Patroni looks every</source>
        <translation>Patroni schaut alle</translation>
    </message>
    <message>
        <source>loop_wait: so often the leader renews its lock.</source>
        <translation>loop_wait: so oft erneuert der Leader seine Sperre.</translation>
    </message>
    <message>
        <source>Change the loop_wait</source>
        <translation>loop_wait ändern</translation>
    </message>
    <message>
        <source>etcd may be silent for</source>
        <translation>etcd darf schweigen</translation>
    </message>
    <message>
        <source>retry_timeout: shorter troubles of etcd or the network do not end the leader.</source>
        <translation>retry_timeout: kürzere Störungen von etcd oder Netzwerk beenden den Leader nicht.</translation>
    </message>
    <message>
        <source>Change the retry_timeout</source>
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
        <source>Unknown until the hosts are checked: a quarter of the smallest host’s memory goes to shared_buffers.</source>
        <translation>Unbekannt, bis die Hosts geprüft sind: ein Viertel des Speichers des kleinsten Hosts geht an shared_buffers.</translation>
    </message>
    <message>
        <source>The values of shared_buffers and work_mem cannot be read as sizes.</source>
        <translation>Die Werte von shared_buffers und work_mem sind nicht als Größen lesbar.</translation>
    </message>
    <message>
        <source>shared_buffers takes %1 of %2 on %3 (%4). One sort may take %5 (work_mem); one in each of %6 connections takes %7 (%8).</source>
        <translation>shared_buffers belegt %1 von %2 auf %3 (%4). Eine Sortierung darf %5 nehmen (work_mem); je eine in %6 Verbindungen nimmt %7 (%8).</translation>
    </message>
    <message>
        <source>Together that is more than 80 % of the host.</source>
        <translation>Zusammen sind das mehr als 80 % des Hosts.</translation>
    </message>
    <message>
        <source>If the leader dies</source>
        <translation>Wenn der Leader stirbt</translation>
    </message>
    <message>
        <source>Nobody takes over: there is no replica. Reads and writes stop until the host is back.</source>
        <translation>Niemand übernimmt: es gibt keine Replika. Lesen und Schreiben ruhen, bis der Host zurück ist.</translation>
    </message>
    <message>
        <source>Writes stop for about %1 to %2 s: its lock is free after ttl, less what had passed since the last loop_wait; then a replica is promoted and the load balancers notice.</source>
        <translation>Schreibzugriffe ruhen etwa %1 bis %2 s: die Sperre ist nach ttl frei, abzüglich der Zeit seit dem letzten loop_wait; dann wird eine Replika befördert, und die Load-Balancer merken es.</translation>
    </message>
    <message>
        <source>What a failover can lose</source>
        <translation>Was ein Failover verlieren kann</translation>
    </message>
    <message>
        <source>Nothing, while a synchronous replica is there: every commit waits for it. Without any replica the leader goes on alone.</source>
        <translation>Nichts, solange eine synchrone Replika da ist: jeder Commit wartet auf sie. Ganz ohne Replika macht der Leader allein weiter.</translation>
    </message>
    <message>
        <source>Nothing, ever: every commit waits for a replica. Without any replica writes stop.</source>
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
        <source>Decided once</source>
        <translation>Einmal festgelegt</translation>
    </message>
    <message>
        <source>Not changed by a later Deploy: %1.</source>
        <translation>Späteres Ausrollen ändert nicht: %1.</translation>
    </message>
    <message>
        <source>Without checksums a damaged page is read as if it were good, and copied into every backup.</source>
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
        <source>Who logs in to the repository; Howdah asks for the password. Empty: nobody has to.</source>
        <translation>Wer sich an der Paketquelle anmeldet; Howdah fragt nach dem Passwort. Leer: Niemand muss es.</translation>
    </message>
    <message>
        <source>Name the repository’s user</source>
        <translation>Benutzer der Paketquelle nennen</translation>
    </message>
    <message>
        <source>Proxy</source>
        <translation>Proxy</translation>
    </message>
    <message>
        <source>Name the proxy for packages</source>
        <translation>Proxy für Pakete nennen</translation>
    </message>
    <message>
        <source>Folder</source>
        <translation>Ordner</translation>
    </message>
    <message>
        <source>Name the folder with packages</source>
        <translation>Ordner mit Paketen nennen</translation>
    </message>
    <message>
        <source>major version</source>
        <translation>Hauptversion</translation>
    </message>
    <message>
        <source>What the leader had confirmed and no replica had received: up to %1, plus what it wrote since its last report to etcd. Writes never wait for a replica.</source>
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
        <source>Topology and the geocoder extend search_path. Existing extensions are never dropped.</source>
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
</context>
<context>
    <name>howdah::ui::ProjectChecker</name>
    <message>
        <source>Open it to log in</source>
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
        <source>Withdraw an acceptance</source>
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
        <source>Save the project</source>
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
        <source>%1 has changes that are not saved.</source>
        <translation>%1 hat ungespeicherte Änderungen.</translation>
    </message>
    <message>
        <source>%1 is no longer there.</source>
        <translation>%1 ist nicht mehr da.</translation>
    </message>
    <message>
        <source>Save writes it again; nothing of it is lost in this window.</source>
        <translation>Speichern schreibt es neu; in diesem Fenster ist nichts verloren.</translation>
    </message>
    <message>
        <source>Open a project</source>
        <translation>Projekt öffnen</translation>
    </message>
    <message>
        <source>Changed by another program</source>
        <translation>Von einem anderen Programm geändert</translation>
    </message>
    <message>
        <source>%1 was changed on the disk since this window read it.</source>
        <translation>%1 wurde auf der Platte geändert, seit dieses Fenster die Datei gelesen hat.</translation>
    </message>
    <message>
        <source>Saving here would lose those changes. Saved under another name, both are kept.</source>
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
        <source>%n line(s) of %1 were not understood.</source>
        <translation>
            <numerusform>%n Zeile von %1 wurde nicht verstanden.</numerusform>
            <numerusform>%n Zeilen von %1 wurden nicht verstanden.</numerusform>
        </translation>
    </message>
    <message>
        <source>The cluster can be watched and steered, but not deployed. Correct the file in an editor: this window notices it.</source>
        <translation>Der Cluster lässt sich beobachten und steuern, aber nicht ausrollen. Berichtigen Sie die Datei in einem Editor: Das Fenster bemerkt es.</translation>
    </message>
    <message>
        <source>Lines that were not understood</source>
        <translation>Zeilen, die nicht verstanden wurden</translation>
    </message>
    <message>
        <source>%1 says more than this window has read.</source>
        <translation>%1 sagt mehr, als dieses Fenster gelesen hat.</translation>
    </message>
    <message>
        <source>Saving here would lose this. Saved under another name, both are kept.</source>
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
        <source>%1 leads</source>
        <translation>%1 führt</translation>
    </message>
</context>
<context>
    <name>howdah::ui::ProjectPreview</name>
    <message>
        <source>Reached through</source>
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
        <source>dashed: nobody was looking</source>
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
        <source>More for this project</source>
        <translation>Mehr für dieses Projekt</translation>
    </message>
    <message>
        <source>The chosen project</source>
        <translation>Das gewählte Projekt</translation>
    </message>
    <message>
        <source>File not found</source>
        <translation>Datei nicht gefunden</translation>
    </message>
    <message>
        <source>as seen at %1, %2</source>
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
        <source>not there</source>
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
        <source>%1 of %2, survives %n failure(s)</source>
        <translation>
            <numerusform>%1 von %2, übersteht %n Ausfall</numerusform>
            <numerusform>%1 von %2, übersteht %n Ausfälle</numerusform>
        </translation>
    </message>
    <message>
        <source>%1 of %2, survives no failure</source>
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
        <source>PostgreSQL’s parameters</source>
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
        <source>Written through %1 to the leader %2</source>
        <translation>Über %1 auf den Leader %2 geschrieben</translation>
    </message>
    <message>
        <source>at %1</source>
        <translation>bei %1</translation>
    </message>
    <message>
        <source>at %1, and read through %2 from %3</source>
        <translation>bei %1, und über %2 von %3 gelesen</translation>
    </message>
    <message>
        <source>The way through the load balancer is not proved</source>
        <translation>Der Weg über den Load-Balancer ist nicht nachgewiesen</translation>
    </message>
    <message>
        <source>No member leads</source>
        <translation>Kein Mitglied ist Leader</translation>
    </message>
    <message>
        <source>%1 leads</source>
        <translation>%1 ist Leader</translation>
    </message>
    <message>
        <source>%1 of %2 members run</source>
        <translation>%1 von %2 Mitgliedern laufen</translation>
    </message>
    <message>
        <source>%1 of %2 etcd members vote</source>
        <translation>%1 von %2 etcd-Mitgliedern stimmen ab</translation>
    </message>
    <message>
        <source>Backups are not set up</source>
        <translation>Backups sind nicht eingerichtet</translation>
    </message>
    <message>
        <source>No WAL is archived yet</source>
        <translation>Noch ist kein WAL archiviert</translation>
    </message>
    <message>
        <source>WAL is archived</source>
        <translation>WAL wird archiviert</translation>
    </message>
    <message>
        <source>%1 to %2</source>
        <translation>%1 bis %2</translation>
    </message>
    <message>
        <source>There is no backup yet</source>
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
        <source>%1, %2 of %3, finished %4</source>
        <translation>%1, %2 von %3, beendet %4</translation>
    </message>
    <message>
        <source>The hosts could not be compared again</source>
        <translation>Die Hosts ließen sich nicht erneut vergleichen</translation>
    </message>
    <message>
        <source>Planned again: nothing is left to do</source>
        <translation>Erneut geplant: nichts mehr zu tun</translation>
    </message>
    <message>
        <source>Planned again: something is still to do</source>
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
        <source>Journal: %1</source>
        <translation>Journal: %1</translation>
    </message>
    <message>
        <source>The run is not kept whole</source>
        <translation>Der Lauf ist nicht vollständig aufgezeichnet</translation>
    </message>
    <message>
        <source>Not every setting is in force</source>
        <translation>Nicht jede Einstellung ist wirksam</translation>
    </message>
    <message>
        <source>It was not seen whether every setting is in force</source>
        <translation>Ob jede Einstellung wirksam ist, war nicht zu sehen</translation>
    </message>
    <message>
        <source>PostgreSQL goes by the project’s settings</source>
        <translation>PostgreSQL richtet sich nach den Einstellungen des Projekts</translation>
    </message>
    <message>
        <source>Planned again: Deploy has done its part</source>
        <translation>Erneut geplant: Das Ausrollen hat seinen Teil getan</translation>
    </message>
    <message>
        <source>“Restart…” in Monitor restarts one member after another</source>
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
        <source>Who</source>
        <translation>Wer</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>Abfrage</translation>
    </message>
    <message>
        <source>Queries, those that took most time first</source>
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
        <source>Who reaches whom</source>
        <translation>Wer wen erreicht</translation>
    </message>
    <message>
        <source>Only problems</source>
        <translation>Nur Probleme</translation>
    </message>
    <message>
        <source>Who reaches whom: rows connect to columns</source>
        <translation>Wer wen erreicht: Zeilen verbinden sich zu Spalten</translation>
    </message>
    <message>
        <source>from ↓   to →</source>
        <translation>von ↓   zu →</translation>
    </message>
    <message>
        <source>ports open / ports needed</source>
        <translation>Ports offen / Ports nötig</translation>
    </message>
    <message>
        <source>every needed port is open</source>
        <translation>jeder nötige Port ist offen</translation>
    </message>
    <message>
        <source>a needed port is blocked</source>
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
        <source>%1 was not saved when Howdah ended.</source>
        <translation>%1 war nicht gespeichert, als Howdah endete.</translation>
    </message>
    <message>
        <source>It was never saved to a file.</source>
        <translation>Er wurde nie in eine Datei gespeichert.</translation>
    </message>
    <message>
        <source>Its file is %1.</source>
        <translation>Seine Datei ist %1.</translation>
    </message>
    <message>
        <source>There is a copy of %1. %2</source>
        <translation>Es gibt eine Kopie von %1. %2</translation>
    </message>
    <message>
        <source>Open the copy</source>
        <translation>Kopie öffnen</translation>
    </message>
    <message>
        <source>Discard it</source>
        <translation>Verwerfen</translation>
    </message>
</context>
<context>
    <name>howdah::ui::RecoveryCopy</name>
    <message>
        <source>The recovery copy %1 cannot be written: %2.</source>
        <translation>Die Wiederherstellungskopie %1 lässt sich nicht schreiben: %2.</translation>
    </message>
    <message>
        <source>Save the project; what is not saved is lost if the program ends.</source>
        <translation>Speichern Sie das Projekt; was nicht gespeichert ist, geht verloren, wenn das Programm endet.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::RecoveryDialog</name>
    <message>
        <source>What would be done, in this order</source>
        <translation>Was getan würde, in dieser Reihenfolge</translation>
    </message>
    <message>
        <source>Look &amp;again</source>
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
        <source>What was found</source>
        <translation>Was gefunden wurde</translation>
    </message>
    <message>
        <source>Close</source>
        <translation>Schließen</translation>
    </message>
    <message>
        <source>Reading what every host has left; nothing is changed…</source>
        <translation>Es wird gelesen, was jeder Host noch hat; nichts wird geändert…</translation>
    </message>
    <message>
        <source>No host could be read.</source>
        <translation>Kein Host konnte gelesen werden.</translation>
    </message>
    <message>
        <source>%1: %2</source>
        <translation>%1: %2</translation>
    </message>
    <message>
        <source>This gives up %1. Type %2 to allow it:</source>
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
        <source>The backup repository, else the leader</source>
        <translation>Backup-Repository, sonst Leader</translation>
    </message>
    <message>
        <source>The leader</source>
        <translation>Leader</translation>
    </message>
    <message>
        <source>Copy &amp;from</source>
        <translation>K&amp;opieren von</translation>
    </message>
    <message>
        <source>Keep them, under another name</source>
        <translation>Behalten, unter anderem Namen</translation>
    </message>
    <message>
        <source>Overwrite them: quicker, needs no room</source>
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
        <source>Report on %1</source>
        <translation>Bericht über %1</translation>
    </message>
    <message>
        <source>The last %1 days</source>
        <translation>Die letzten %1 Tage</translation>
    </message>
    <message>
        <source>Period</source>
        <translation>Zeitraum</translation>
    </message>
    <message>
        <source>Asking the hosts…</source>
        <translation>Die Hosts werden gefragt…</translation>
    </message>
    <message>
        <source>Save the report</source>
        <translation>Bericht speichern</translation>
    </message>
    <message>
        <source>Saved %1</source>
        <translation>%1 gespeichert</translation>
    </message>
    <message>
        <source>%1 could not be written: %2. Choose another place.</source>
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
        <source>&amp;Only if it waits for a restart then</source>
        <translation>Nur, wenn &amp;dann ein Neustart aussteht</translation>
    </message>
    <message>
        <source>Restart: %1</source>
        <translation>Neustart: %1</translation>
    </message>
    <message>
        <source>&amp;Schedule the restart</source>
        <translation>Neustart &amp;planen</translation>
    </message>
    <message>
        <source>%1 alone</source>
        <translation>%1 allein</translation>
    </message>
    <message>
        <source>Every replica, one after another</source>
        <translation>Alle Replikas, eine nach der anderen</translation>
    </message>
    <message>
        <source>Every member, one after another</source>
        <translation>Alle Mitglieder, eines nach dem anderen</translation>
    </message>
    <message>
        <source>&amp;Which</source>
        <translation>&amp;Welche</translation>
    </message>
    <message>
        <source>Time of the restart</source>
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
        <source>Restore: %1</source>
        <translation>Wiederherstellen: %1</translation>
    </message>
    <message>
        <source>&amp;Only a copy beside the data; the cluster stays as it is</source>
        <translation>&amp;Nur eine Kopie neben den Daten; der Cluster bleibt, wie er ist</translation>
    </message>
    <message>
        <source>Whoever has most room</source>
        <translation>Wer am meisten Platz hat</translation>
    </message>
    <message>
        <source>&amp;Moment</source>
        <translation>&amp;Zeitpunkt</translation>
    </message>
    <message>
        <source>Copy o&amp;n</source>
        <translation>Kopie a&amp;uf</translation>
    </message>
    <message>
        <source>Moment</source>
        <translation>Zeitpunkt</translation>
    </message>
    <message>
        <source>To which moment?</source>
        <translation>Zu welchem Zeitpunkt?</translation>
    </message>
    <message>
        <source>That is %1 ago, %2 before the last backup.</source>
        <translation>Das war vor %1, %2 vor dem letzten Backup.</translation>
    </message>
    <message>
        <source>That is %1 ago, %2 after the last backup.</source>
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
        <source>The design has problems; settle them first.</source>
        <translation>Der Entwurf hat Probleme; diese zuerst lösen.</translation>
    </message>
    <message>
        <source>The secrets are not open.</source>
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
        <source>&amp;Prove again</source>
        <translation>E&amp;rneut nachweisen</translation>
    </message>
    <message>
        <source>De&amp;ploy…</source>
        <translation>Aus&amp;rollen…</translation>
    </message>
    <message>
        <source>%1 of %2 hosts answered</source>
        <translation>%1 von %2 Hosts antworteten</translation>
    </message>
    <message>
        <source>waiting for %1.</source>
        <translation>wartet auf %1.</translation>
    </message>
    <message>
        <source>Comparing the design with the hosts. %1</source>
        <translation>Der Entwurf wird mit den Hosts verglichen. %1</translation>
    </message>
    <message>
        <source>Nothing to do: %1 hosts match the design.</source>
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
        <source>Choose an entry at the left. Ctrl and a click shows a second one below.</source>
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
        <source>%1 could not be written: %2</source>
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
        <source>Compare the design with the hosts to see every change. Nothing is changed by that.</source>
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
        <source>Nothing can be deployed yet: see what stands in the way.</source>
        <translation>Noch lässt sich nichts ausrollen; siehe, was im Weg steht.</translation>
    </message>
    <message>
        <source>about %1</source>
        <translation>etwa %1</translation>
    </message>
    <message>
        <source>“Compare” lists here every file and every command, before anything is changed.</source>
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
        <source>Type %1 to allow this:</source>
        <translation>Zum Erlauben %1 eintippen:</translation>
    </message>
    <message>
        <source>The page Deploy shows how far it has come, and can stop it.</source>
        <translation>Die Seite „Ausrollen“ zeigt, wie weit er ist, und kann ihn anhalten.</translation>
    </message>
    <message>
        <source>Go to Deploy</source>
        <translation>Zu „Ausrollen“</translation>
    </message>
    <message>
        <source>The hosts are being changed. They can be compared again when that has ended.</source>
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
        <source>This is what Deploy will do. Nothing has been changed yet.</source>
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
        <source>%1 votes in etcd</source>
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
        <source>None: clients find the leader by themselves.</source>
        <translation>Keiner: Clients finden den Leader selbst.</translation>
    </message>
    <message numerus="yes">
        <source>%n load balancer(s); clients name all of them.</source>
        <translation>
            <numerusform>%n Load-Balancer; Clients nennen ihn.</numerusform>
            <numerusform>%n Load-Balancer; Clients nennen alle.</numerusform>
        </translation>
    </message>
    <message>
        <source>Nobody votes.</source>
        <translation>Niemand stimmt ab.</translation>
    </message>
    <message numerus="yes">
        <source>%n vote(s)</source>
        <translation>
            <numerusform>%n Stimme</numerusform>
            <numerusform>%n Stimmen</numerusform>
        </translation>
    </message>
    <message>
        <source>%1: survives no failure.</source>
        <translation>%1: übersteht keinen Ausfall.</translation>
    </message>
    <message numerus="yes">
        <source>%1: survives %n failure(s).</source>
        <translation>
            <numerusform>%1: übersteht %n Ausfall.</numerusform>
            <numerusform>%1: übersteht %n Ausfälle.</numerusform>
        </translation>
    </message>
    <message>
        <source>One: if it fails, so does every connection through it.</source>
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
        <source>Give three hosts the role etcd in Set up &gt; Hosts and deploy. Then replace %1.</source>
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
        <source>This message disappears up to %1 s after Patroni has stopped there.</source>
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
        <source>Mount a file system there, and check the host again.</source>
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
        <source>As systemd writes it</source>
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
        <source>Not by itself; only when somebody starts it.</source>
        <translation>Nicht von selbst; nur wenn jemand es startet.</translation>
    </message>
    <message>
        <source>systemd says what this means: systemd-analyze calendar &quot;%1&quot;</source>
        <translation>systemd sagt, was das heißt: systemd-analyze calendar &quot;%1&quot;</translation>
    </message>
    <message>
        <source>Runs %1, by the hosts’ clock.</source>
        <translation>Läuft %1, nach der Uhr der Hosts.</translation>
    </message>
    <message>
        <source>Runs %1, by the hosts’ clock; written as %2</source>
        <translation>Läuft %1, nach der Uhr der Hosts; geschrieben als %2</translation>
    </message>
</context>
<context>
    <name>howdah::ui::SecretCard</name>
    <message>
        <source>Use it</source>
        <translation>Verwenden</translation>
    </message>
    <message>
        <source>Go on without</source>
        <translation>Ohne fortfahren</translation>
    </message>
    <message>
        <source>%1 asks for the %2.</source>
        <translation>%1 fragt nach: %2.</translation>
    </message>
    <message>
        <source>%1  ·  question %2</source>
        <translation>%1  ·  Frage %2</translation>
    </message>
    <message>
        <source>It is kept in memory while this window is open, and never written to the project file.</source>
        <translation>Es bleibt im Speicher, solange dieses Fenster offen ist, und steht nie in der Projektdatei.</translation>
    </message>
    <message>
        <source>Another user or key…</source>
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
        <source>Close this dialog, unlock or repair the store, then try again.</source>
        <translation>Schließen Sie diesen Dialog, entsperren oder reparieren Sie den Speicher, und versuchen Sie es erneut.</translation>
    </message>
    <message>
        <source>The project has problems</source>
        <translation>Das Projekt enthält Fehler</translation>
    </message>
    <message>
        <source>Review lists them. Fix them first.</source>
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
        <source>Order</source>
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
        <source>vacuum leaves what was deleted in the last %1 transactions</source>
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
        <source>For</source>
        <translation>Seit</translation>
    </message>
    <message>
        <source>Waits for</source>
        <translation>Wartet auf</translation>
    </message>
    <message>
        <source>Query</source>
        <translation>Abfrage</translation>
    </message>
    <message>
        <source>Sessions, those that others wait for first</source>
        <translation>Sitzungen, zuerst die, auf die andere warten</translation>
    </message>
</context>
<context>
    <name>howdah::ui::SettingsDialog</name>
    <message>
        <source>As the desktop</source>
        <translation>Wie der Desktop</translation>
    </message>
    <message>
        <source>%1 %</source>
        <translation>%1 %</translation>
    </message>
    <message>
        <source>%1 % (as the desktop)</source>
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
        <source>This computer’s time</source>
        <translation>Zeit dieses Rechners</translation>
    </message>
    <message>
        <source>UTC</source>
        <translation>UTC</translation>
    </message>
    <message>
        <source>Tell of &amp;problems and ended work while I look elsewhere</source>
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
        <source>T&amp;imes</source>
        <translation>&amp;Zeiten</translation>
    </message>
    <message>
        <source>Desktop</source>
        <translation>Desktop</translation>
    </message>
    <message>
        <source>Language, text size and times change when Howdah is started again.</source>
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
        <source>Where the members reach it, if that is elsewhere.</source>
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
        <source>%1, as all hosts</source>
        <translation>%1, wie alle Hosts</translation>
    </message>
    <message>
        <source>agent, or ~/.ssh/config</source>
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
        <source>Address in the network</source>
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
        <source>Design it step by step. Nothing runs on a host before you press Deploy.</source>
        <translation>Schritt für Schritt entwerfen. Vor „Ausrollen“ läuft nichts auf einem Host.</translation>
    </message>
    <message>
        <source>Tr&amp;y on this computer…</source>
        <translation>Auf diesem &amp;Rechner testen…</translation>
    </message>
    <message>
        <source>Local lab: a small cluster that lives only here and is removed on request</source>
        <translation>Lokales Lab: ein kleiner Cluster, der nur hier lebt und sich wieder entfernen lässt</translation>
    </message>
    <message>
        <source>PostgreSQL clusters that stay up</source>
        <translation>PostgreSQL-Cluster, die nicht ausfallen</translation>
    </message>
    <message>
        <source>&amp;Open project…</source>
        <translation>Projekt ö&amp;ffnen…</translation>
    </message>
    <message>
        <source>A .howdah file from this computer</source>
        <translation>Eine .howdah-Datei von diesem Rechner</translation>
    </message>
    <message>
        <source>Connect to a r&amp;unning cluster…</source>
        <translation>Mit laufendem Cluster &amp;verbinden…</translation>
    </message>
    <message>
        <source>One Patroni member is enough. Starts read-only.</source>
        <translation>Ein Patroni-Mitglied genügt. Beginnt nur lesend.</translation>
    </message>
    <message>
        <source>Projects stay in files on this computer, their secrets in the keychain or sealed. Howdah talks only to the hosts and repositories you name. No telemetry.</source>
        <translation>Projekte bleiben in Dateien auf diesem Rechner, ihre Geheimnisse im Schlüsselbund oder versiegelt. Howdah spricht nur mit den genannten Hosts und Repositorys. Keine Telemetrie.</translation>
    </message>
    <message>
        <source>&amp;Import an inventory or patroni.yml…</source>
        <translation>Inventory oder patroni.yml &amp;importieren…</translation>
    </message>
    <message>
        <source>Of Ansible, autobase or pigsty. You see what is taken before a project is made.</source>
        <translation>Von Ansible, autobase oder pigsty. Was übernommen wird, ist zu sehen, bevor ein Projekt entsteht.</translation>
    </message>
    <message>
        <source>&amp;Take over PostgreSQL…</source>
        <translation>Post&amp;greSQL übernehmen…</translation>
    </message>
    <message>
        <source>With its data, in one restart</source>
        <translation>Mit seinen Daten, in einem Neustart</translation>
    </message>
</context>
<context>
    <name>howdah::ui::StartFlow</name>
    <message>
        <source>Where is %1 now?</source>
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
        <source>Health is what this computer saw last. Nothing is contacted until you open a project or press “Check all now”.</source>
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
        <source>Filter the recent projects</source>
        <translation>Letzte Projekte filtern</translation>
    </message>
    <message>
        <source>Recent projects</source>
        <translation>Letzte Projekte</translation>
    </message>
    <message>
        <source>No projects yet. A first cluster takes three hosts, or none at all with the local lab.</source>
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
        <source>Copy the path</source>
        <translation>Pfad kopieren</translation>
    </message>
    <message>
        <source>Remove from list</source>
        <translation>Aus Liste entfernen</translation>
    </message>
    <message>
        <source>No project here has a name or host with “%1”.</source>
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
        <source>%1 was removed from this list. Its file is still there.</source>
        <translation>%1 wurde aus dieser Liste entfernt. Die Datei ist noch da.</translation>
    </message>
    <message>
        <source>Clusters that were seen before are looked at every minute while this page is shown, the first %1 of them. That changes nothing on them.</source>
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
        <source>No writes for</source>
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
        <source>none: %1 stops when %2 has all of its WAL</source>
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
        <source>there are none</source>
        <translation>es gibt keine</translation>
    </message>
    <message>
        <source>go on, on the next timeline</source>
        <translation>gehen weiter, auf der nächsten Timeline</translation>
    </message>
    <message>
        <source>Which member should become the leader?</source>
        <translation>Welches Mitglied soll Leader werden?</translation>
    </message>
    <message>
        <source>There is no leader now.</source>
        <translation>Es gibt jetzt keinen Leader.</translation>
    </message>
    <message>
        <source>Leader now: %1</source>
        <translation>Leader jetzt: %1</translation>
    </message>
    <message>
        <source>You can switch back once %1 is a replica again.</source>
        <translation>Zurückwechseln geht, sobald %1 wieder Replika ist.</translation>
    </message>
    <message>
        <source>No member can take over.</source>
        <translation>Kein Mitglied kann übernehmen.</translation>
    </message>
    <message>
        <source>Choose a member.</source>
        <translation>Ein Mitglied wählen.</translation>
    </message>
    <message>
        <source>%1 cannot take over any more. %2.</source>
        <translation>%1 kann nicht mehr übernehmen. %2.</translation>
    </message>
    <message>
        <source>Time of the switchover</source>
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
        <source>not seen</source>
        <translation>nicht gesehen</translation>
    </message>
    <message>
        <source>Backup: %1</source>
        <translation>Backup: %1</translation>
    </message>
    <message>
        <source>not seen in this time</source>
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
        <source>does not follow</source>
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
        <source>archives WAL</source>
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
        <source>%1, received −%2</source>
        <translation>%1, empfangen −%2</translation>
    </message>
    <message>
        <source>out: %1</source>
        <translation>aus: %1</translation>
    </message>
    <message>
        <source>Leader not known</source>
        <translation>Leader unbekannt</translation>
    </message>
    <message>
        <source>Patroni does not list it</source>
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
        <source>Graph of the cluster</source>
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
        <source>What the lab prints</source>
        <translation>Ausgabe des Labs</translation>
    </message>
    <message>
        <source>What the lab prints appears here.</source>
        <translation>Die Ausgabe des Labs erscheint hier.</translation>
    </message>
    <message>
        <source>Remove the lab</source>
        <translation>Lab entfernen</translation>
    </message>
    <message>
        <source>Ends its hosts and everything on them</source>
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
        <source>%1 cannot be started.</source>
        <translation>%1 lässt sich nicht starten.</translation>
    </message>
    <message>
        <source>The local lab is not on this computer.</source>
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
        <source>The lab is removed.</source>
        <translation>Das Lab ist entfernt.</translation>
    </message>
    <message>
        <source>The lab is up.</source>
        <translation>Das Lab läuft.</translation>
    </message>
    <message>
        <source>%1 (%2 of %3)</source>
        <translation>%1 (%2 von %3)</translation>
    </message>
    <message>
        <source>Stopped. Starting again goes on from here.</source>
        <translation>Angehalten. Ein neuer Start macht hier weiter.</translation>
    </message>
    <message>
        <source>The lab cannot run on this computer.</source>
        <translation>Das Lab kann auf diesem Rechner nicht laufen.</translation>
    </message>
    <message>
        <source>The lines below say why.</source>
        <translation>Die Zeilen unten sagen, warum.</translation>
    </message>
    <message>
        <source>%1: it did not work.</source>
        <translation>%1: das ging schief.</translation>
    </message>
    <message>
        <source>%1 ended with status %2. The last lines below say why; starting again goes on from here.</source>
        <translation>%1 endete mit Status %2. Die letzten Zeilen unten sagen, warum; ein neuer Start macht hier weiter.</translation>
    </message>
    <message>
        <source>Stop</source>
        <translation>Anhalten</translation>
    </message>
    <message>
        <source>The lab needs Debian 12 or 13, root or sudo without a password, 4 GB of free disk and 2 GB of memory.</source>
        <translation>Das Lab braucht Debian 12 oder 13, root oder sudo ohne Passwort, 4 GB freie Platte und 2 GB Speicher.</translation>
    </message>
    <message>
        <source>It comes with the sources of Howdah. Get them, run tests/lab/install-deps in them once, and start Howdah with the command above.</source>
        <translation>Es gehört zu den Quellen von Howdah. Die Quellen holen, darin einmal tests/lab/install-deps ausführen und Howdah mit dem Befehl oben starten.</translation>
    </message>
    <message>
        <source>Four small Debian systems are started in containers: three for PostgreSQL and one load balancer, with an object store for backups. They reach nothing outside. The first time takes several minutes; removing the lab leaves only the downloaded systems, in /var/tmp/howdah-lab.</source>
        <translation>Vier kleine Debian-Systeme laufen in Containern: drei für PostgreSQL und ein Load-Balancer, dazu ein Objektspeicher für Backups. Sie erreichen nichts außerhalb. Das erste Mal dauert einige Minuten; nach dem Entfernen bleiben nur die heruntergeladenen Systeme in /var/tmp/howdah-lab.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::TypeToConfirm</name>
    <message numerus="yes">
        <source>%n character(s) to go</source>
        <translation>
            <numerusform>noch %n Zeichen</numerusform>
            <numerusform>noch %n Zeichen</numerusform>
        </translation>
    </message>
    <message>
        <source>That is something else.</source>
        <translation>Das ist etwas anderes.</translation>
    </message>
</context>
<context>
    <name>howdah::ui::UpdateDialog</name>
    <message>
        <source>All packages of the &amp;system, too, with a reboot where one is needed</source>
        <translation>Auch alle Pakete des &amp;Systems, mit einem Neustart, wo einer nötig ist</translation>
    </message>
    <message>
        <source>All packages of the &amp;system, too; the project allows no reboot</source>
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
        <source>now; or 02:00</source>
        <translation>jetzt; oder 02:00</translation>
    </message>
    <message>
        <source>&amp;No further host after</source>
        <translation>&amp;Kein weiterer Host nach</translation>
    </message>
    <message>
        <source>without an end; or 04:00</source>
        <translation>ohne Ende; oder 04:00</translation>
    </message>
    <message>
        <source>Every host has the newest packages, and runs them</source>
        <translation>Jeder Host hat die neuesten Pakete, und sie sind in Kraft</translation>
    </message>
    <message>
        <source>One host after another: %1</source>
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
        <source>&amp;Update then</source>
        <translation>Dann &amp;aktualisieren</translation>
    </message>
    <message>
        <source>A rolling update: each host must be healthy again before the next one starts.</source>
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
        <source>Offered</source>
        <translation>Angeboten</translation>
    </message>
    <message>
        <source>On</source>
        <translation>Auf</translation>
    </message>
    <message>
        <source>Versions</source>
        <translation>Versionen</translation>
    </message>
    <message>
        <source>If the leader must restart, a switchover comes first. It interrupts writes for a few seconds.</source>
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
        <source>Show what is typed</source>
        <translation>Eingabe zeigen</translation>
    </message>
    <message>
        <source>Passphrase</source>
        <translation>Passphrase</translation>
    </message>
    <message>
        <source>The same once more</source>
        <translation>Dieselbe noch einmal</translation>
    </message>
    <message>
        <source>Go on without secrets</source>
        <translation>Ohne Geheimnisse fortfahren</translation>
    </message>
    <message>
        <source>The passphrase does not open the secrets.</source>
        <translation>Die Passphrase öffnet die Geheimnisse nicht.</translation>
    </message>
    <message>
        <source>The secrets of this project are sealed.</source>
        <translation>Die Geheimnisse dieses Projekts sind versiegelt.</translation>
    </message>
    <message>
        <source>They are in %1. Without them you can look at the project, but not compare or deploy it.</source>
        <translation>Sie liegen in %1. Ohne sie lässt sich das Projekt ansehen, aber nicht vergleichen oder ausrollen.</translation>
    </message>
    <message>
        <source>Try again</source>
        <translation>Erneut versuchen</translation>
    </message>
    <message>
        <source>Open secrets</source>
        <translation>Geheimnisse öffnen</translation>
    </message>
    <message>
        <source>Choose a passphrase for the secrets of this project.</source>
        <translation>Eine Passphrase für die Geheimnisse dieses Projekts wählen.</translation>
    </message>
    <message>
        <source>No keychain answers on this computer, so they are sealed in %1. Nobody can open them without the passphrase, and nobody can find it out for you.</source>
        <translation>Auf diesem Rechner antwortet kein Schlüsselbund, daher werden sie in %1 versiegelt. Ohne die Passphrase kann sie niemand öffnen, und niemand kann sie für Sie herausfinden.</translation>
    </message>
    <message>
        <source>Seal secrets</source>
        <translation>Versiegeln</translation>
    </message>
    <message>
        <source>Not now</source>
        <translation>Nicht jetzt</translation>
    </message>
    <message numerus="yes">
        <source>%n more character(s) are needed.</source>
        <translation>
            <numerusform>Noch %n Zeichen nötig.</numerusform>
            <numerusform>Noch %n Zeichen nötig.</numerusform>
        </translation>
    </message>
    <message>
        <source>The two are different.</source>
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
        <source>Cancel the switchover…</source>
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
        <source>Nothing is wrong with what can be seen.</source>
        <translation>An dem, was zu sehen ist, stimmt alles.</translation>
    </message>
    <message>
        <source>Show the host</source>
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
        <source>How far back</source>
        <translation>Wie weit zurück</translation>
    </message>
    <message>
        <source>No way out from here</source>
        <translation>Von hier kein Ausweg</translation>
    </message>
    <message>
        <source>leader changes come from Patroni’s history, backups from the repository</source>
        <translation>Leader-Wechsel aus Patronis History, Backups aus dem Repository</translation>
    </message>
    <message>
        <source>Export the events</source>
        <translation>Ereignisse exportieren</translation>
    </message>
    <message>
        <source>Text (*.txt)</source>
        <translation>Text (*.txt)</translation>
    </message>
    <message>
        <source>written to %1</source>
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
        <source>Nothing has been seen yet.</source>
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
        <source>The time cannot be read.</source>
        <translation>Die Zeit ist nicht zu lesen.</translation>
    </message>
    <message>
        <source>That time has passed.</source>
        <translation>Diese Zeit ist vorbei.</translation>
    </message>
</context>
</TS>
