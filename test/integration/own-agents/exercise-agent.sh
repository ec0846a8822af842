# Tries the installed agent in the lab's bad states, with ocf-tester, and as a resource that hangs.
try-agent

# Only its own lines are kept, since the agent's have times and process ids.
timeout 120 ocf-tester -n stock /usr/lib/ocf/resource.d/local/stock 2>&1 | grep -E '^(\* rc|Aborting|Tests failed)|passed all'
pkill -KILL -x stockd
rm -f /run/stockd.pid

report() {
    crm_resource --wait --timeout=70 > /dev/null 2>&1
    # A start that has returned too early must not decide what the client sees.
    sleep 3
    curl -fsm 2 http://127.0.0.1:8080/health > /dev/null && echo "$1: answers" || echo "$1: no answer"
    failures
}

failures() {
    crm_mon --output-as=xml | grep '<failure ' | sed -E 's/.* exitcode="([0-9]+)".* task="([a-z]+)".*/  failed \2: \1/' | sort -u
}

# A failed stop blocks, since the real node has no fence device.
cibadmin --modify --allow-create --scope configuration --xml-text "<configuration>
  <resources>
    <primitive id='stock' class='ocf' provider='local' type='stock'>
      <meta_attributes id='stock-meta'><nvpair id='stock-threshold' name='migration-threshold' value='2'/></meta_attributes>
      <operations>
        <op id='stock-monitor' name='monitor' interval='5s' timeout='20s'/>
        <op id='stock-stop' name='stop' interval='0' timeout='20s' on-fail='block'/>
      </operations>
    </primitive>
  </resources>
  <constraints>
    <rsc_location id='stock-here' rsc='stock' resource-discovery='never'>
      <rule id='stock-rule' score='-INFINITY'><expression id='stock-node' attribute='#uname' operation='ne' value='node1'/></rule>
    </rsc_location>
  </constraints>
</configuration>"
sleep 2
report 'in the cluster'

pkill -STOP -x stockd
for second in $(seq 28); do [ -z "$(failures)" ] && sleep 1; done
sleep 2
report 'after a hang'
