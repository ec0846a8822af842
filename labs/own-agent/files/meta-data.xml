<?xml version="1.0"?>
<!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
<resource-agent name="stock" version="1.0">
  <version>1.1</version>
  <longdesc lang="en">Runs stockd, and checks that it answers.</longdesc>
  <shortdesc lang="en">Runs stockd</shortdesc>
  <parameters>
    <parameter name="port">
      <longdesc lang="en">The TCP port on which stockd listens.</longdesc>
      <shortdesc lang="en">Port</shortdesc>
      <content type="integer" default="8080"/>
    </parameter>
    <parameter name="data">
      <longdesc lang="en">The file that stockd loads and serves.</longdesc>
      <shortdesc lang="en">Data file</shortdesc>
      <content type="string" default="/etc/stockd/stock.csv"/>
    </parameter>
    <parameter name="pidfile">
      <longdesc lang="en">The pid file that tells this stockd from others on the node.</longdesc>
      <shortdesc lang="en">Pid file</shortdesc>
      <content type="string" default="/run/stockd.pid"/>
    </parameter>
  </parameters>
  <actions>
    <action name="start" timeout="20s"/>
    <action name="stop" timeout="20s"/>
    <action name="monitor" timeout="20s" interval="10s"/>
    <action name="validate-all" timeout="20s"/>
    <action name="meta-data" timeout="5s"/>
  </actions>
</resource-agent>
