<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>howdah</id>
  <name>Howdah</name>
  <summary>Highly available PostgreSQL clusters on your own hosts</summary>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>MIT</project_license>
  <description>
    <p>Howdah deploys PostgreSQL with Patroni, etcd, HAProxy and pgBackRest over SSH. It shows every file and command before it changes a host, and then monitors and manages the cluster.</p>
  </description>
  <launchable type="desktop-id">howdah.desktop</launchable>
  <provides><binary>howdah</binary><mediatype>application/x-howdah</mediatype></provides>
  <content_rating type="oars-1.1"/>
  <releases><release version="@HOWDAH_VERSION@" date="@HOWDAH_DATE@"/></releases>
</component>
