<cib crm_feature_set="3.16.1" validate-with="pacemaker-3.9" admin_epoch="0" epoch="42" num_updates="7" have-quorum="1" dc-uuid="1" execution-date="1740798000">
  <configuration>
    <crm_config>
      <cluster_property_set id="cib-bootstrap-options">
        <nvpair id="cib-bootstrap-options-cluster-name" name="cluster-name" value="shop"/>
      </cluster_property_set>
    </crm_config>
    <nodes>
      <node id="1" uname="db-a.shop.example"/>
      <node id="2" uname="db-b.shop.example"/>
    </nodes>
    <resources>
      <primitive id="fence-a" class="stonith" type="fence_redfish">
        <instance_attributes id="fence-a-instance">
          <nvpair id="fence-a-ip" name="ip" value="10.30.0.1"/>
          <nvpair id="fence-a-username" name="username" value="fencer"/>
          <nvpair id="fence-a-password" name="password" value="Tr0ub4dor-a"/>
          <nvpair id="fence-a-pcmk_host_list" name="pcmk_host_list" value="db-a.shop.example"/>
          <nvpair id="fence-a-pcmk_delay_base" name="pcmk_delay_base" value="5s"/>
        </instance_attributes>
        <operations>
          <op id="fence-a-monitor-60" name="monitor" interval="60s" timeout="20s"/>
        </operations>
      </primitive>
      <primitive id="fence-b" class="stonith" type="fence_redfish">
        <instance_attributes id="fence-b-instance">
          <nvpair id="fence-b-ip" name="ip" value="10.30.0.2"/>
          <nvpair id="fence-b-username" name="username" value="fencer"/>
          <nvpair id="fence-b-password" name="password" value="Tr0ub4dor-b"/>
          <nvpair id="fence-b-pcmk_host_list" name="pcmk_host_list" value="db-b.shop.example"/>
        </instance_attributes>
        <operations>
          <op id="fence-b-monitor-60" name="monitor" interval="60s" timeout="20s"/>
        </operations>
      </primitive>
      <clone id="ledger-clone">
        <primitive id="ledger" class="ocf" provider="acme" type="Ledger">
          <instance_attributes id="ledger-instance">
            <nvpair id="ledger-datadir" name="datadir" value="/srv/ledger"/>
            <nvpair id="ledger-replication_login" name="replication_login" value="repl/c0rrect-horse"/>
          </instance_attributes>
          <operations>
            <op id="ledger-monitor-10" name="monitor" interval="10s" timeout="20s" role="Promoted"/>
            <op id="ledger-monitor-20" name="monitor" interval="20s" timeout="20s" role="Unpromoted"/>
          </operations>
        </primitive>
        <meta_attributes id="ledger-clone-meta">
          <nvpair id="ledger-clone-promotable" name="promotable" value="true"/>
        </meta_attributes>
      </clone>
      <group id="front" description="&lt;img src=x&gt; root login is sw0rdfish">
        <primitive id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
          <instance_attributes id="vip-instance">
            <nvpair id="vip-ip" name="ip" value="192.0.2.50"/>
            <nvpair id="vip-cidr_netmask" name="cidr_netmask" value="26"/>
            <nvpair id="vip-nic" name="nic" value="bond0"/>
          </instance_attributes>
          <operations>
            <op id="vip-monitor-10" name="monitor" interval="10s" timeout="20s"/>
          </operations>
        </primitive>
        <primitive id="web" class="systemd" type="httpd">
          <operations>
            <op id="web-monitor-30" name="monitor" interval="30s" timeout="20s"/>
          </operations>
        </primitive>
      </group>
    </resources>
    <constraints>
      <rsc_colocation id="front-with-ledger" rsc="front" with-rsc="ledger-clone" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="ledger-then-front" first="ledger-clone" first-action="promote" then="front" then-action="start"/>
    </constraints>
    <rsc_defaults>
      <meta_attributes id="defaults-meta">
        <nvpair id="defaults-resource-stickiness" name="resource-stickiness" value="1"/>
      </meta_attributes>
    </rsc_defaults>
  </configuration>
  <status>
    <node_state id="1" uname="db-a.shop.example" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="1">
        <instance_attributes id="status-1">
          <nvpair id="status-1-master-ledger" name="master-ledger" value="100"/>
          <nvpair id="status-1-site" name="ledger-&lt;b&gt;site" value="east"/>
          <nvpair id="status-1-fail-count-web.monitor_30000" name="fail-count-web#monitor_30000" value="2"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="1">
        <lrm_resources>
          <lrm_resource id="fence-a" class="stonith" type="fence_redfish">
            <lrm_rsc_op id="fence-a_last_0" operation_key="fence-a_monitor_0" operation="monitor" interval="0" call-id="1" rc-code="7" op-status="0" transition-key="1:1:7:0" last-rc-change="1740794400" exec-time="20" op-digest="1d69ce7c1728f8d59bdf05303df80ff7"/>
          </lrm_resource>
          <lrm_resource id="fence-b" class="stonith" type="fence_redfish">
            <lrm_rsc_op id="fence-b_last_0" operation_key="fence-b_start_0" operation="start" interval="0" call-id="2" rc-code="0" op-status="0" transition-key="2:1:0:0" last-rc-change="1740794400" exec-time="100" op-digest="99a57b221fae53a73a31189b4b2cf69b"/>
            <lrm_rsc_op id="fence-b_monitor_60000" operation_key="fence-b_monitor_60000" operation="monitor" interval="60000" call-id="3" rc-code="0" op-status="0" transition-key="3:1:0:0" last-rc-change="1740794400" exec-time="20" op-digest="228e328427250df817d45a1e4e639cfd"/>
          </lrm_resource>
          <lrm_resource id="ledger" class="ocf" provider="acme" type="Ledger">
            <lrm_rsc_op id="ledger_last_0" operation_key="ledger_start_0" operation="start" interval="0" call-id="4" rc-code="0" op-status="0" transition-key="4:1:0:0" last-rc-change="1740794400" exec-time="3000" op-digest="e43ab8304ae32783e4a5cf86cbbe19b7"/>
            <lrm_rsc_op id="ledger_monitor_20000" operation_key="ledger_monitor_20000" operation="monitor" interval="20000" call-id="5" rc-code="0" op-status="0" transition-key="5:1:0:0" last-rc-change="1740794400" exec-time="20" op-digest="de518bef5616132397449a01bc692eab"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_monitor_0" operation="monitor" interval="0" call-id="6" rc-code="7" op-status="0" transition-key="6:1:7:0" last-rc-change="1740794400" exec-time="20" op-digest="fa21222f61005b0f2b366e59e3a177b4"/>
          </lrm_resource>
          <lrm_resource id="web" class="systemd" type="httpd">
            <lrm_rsc_op id="web_last_0" operation_key="web_monitor_0" operation="monitor" interval="0" call-id="7" rc-code="7" op-status="0" transition-key="7:1:7:0" last-rc-change="1740794400" exec-time="20" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
    <node_state id="2" uname="db-b.shop.example" in_ccm="true" crmd="online" join="member" expected="member">
      <transient_attributes id="2">
        <instance_attributes id="status-2">
          <nvpair id="status-2-master-ledger" name="master-ledger" value="150"/>
        </instance_attributes>
      </transient_attributes>
      <lrm id="2">
        <lrm_resources>
          <lrm_resource id="fence-a" class="stonith" type="fence_redfish">
            <lrm_rsc_op id="fence-a_last_0" operation_key="fence-a_start_0" operation="start" interval="0" call-id="8" rc-code="0" op-status="0" transition-key="8:1:0:0" last-rc-change="1740794400" exec-time="100" op-digest="1d69ce7c1728f8d59bdf05303df80ff7"/>
            <lrm_rsc_op id="fence-a_monitor_60000" operation_key="fence-a_monitor_60000" operation="monitor" interval="60000" call-id="9" rc-code="0" op-status="0" transition-key="9:1:0:0" last-rc-change="1740794400" exec-time="20" op-digest="a4cd9de055578c3e394b71e2b2d3ab63"/>
          </lrm_resource>
          <lrm_resource id="fence-b" class="stonith" type="fence_redfish">
            <lrm_rsc_op id="fence-b_last_0" operation_key="fence-b_monitor_0" operation="monitor" interval="0" call-id="10" rc-code="7" op-status="0" transition-key="10:1:7:0" last-rc-change="1740794400" exec-time="20" op-digest="99a57b221fae53a73a31189b4b2cf69b"/>
          </lrm_resource>
          <lrm_resource id="ledger" class="ocf" provider="acme" type="Ledger">
            <lrm_rsc_op id="ledger_last_0" operation_key="ledger_promote_0" operation="promote" interval="0" call-id="11" rc-code="0" op-status="0" transition-key="11:1:0:0" last-rc-change="1740794400" exec-time="7000" op-digest="e43ab8304ae32783e4a5cf86cbbe19b7"/>
            <lrm_rsc_op id="ledger_monitor_10000" operation_key="ledger_monitor_10000" operation="monitor" interval="10000" call-id="12" rc-code="8" op-status="0" transition-key="12:1:8:0" last-rc-change="1740794400" exec-time="20" op-digest="de518bef5616132397449a01bc692eab"/>
          </lrm_resource>
          <lrm_resource id="vip" class="ocf" provider="heartbeat" type="IPaddr2">
            <lrm_rsc_op id="vip_last_0" operation_key="vip_start_0" operation="start" interval="0" call-id="13" rc-code="0" op-status="0" transition-key="13:1:0:0" last-rc-change="1740794400" exec-time="100" op-digest="fa21222f61005b0f2b366e59e3a177b4"/>
            <lrm_rsc_op id="vip_monitor_10000" operation_key="vip_monitor_10000" operation="monitor" interval="10000" call-id="14" rc-code="0" op-status="0" transition-key="14:1:0:0" last-rc-change="1740794400" exec-time="20" op-digest="eda7343bd6935d9f084ead2810b73ab5"/>
          </lrm_resource>
          <lrm_resource id="web" class="systemd" type="httpd">
            <lrm_rsc_op id="web_last_0" operation_key="web_start_0" operation="start" interval="0" call-id="15" rc-code="0" op-status="0" transition-key="15:1:0:0" last-rc-change="1740794400" exec-time="2000" op-digest="f2317cad3d54cec5d7d7aa7d0bf35cf8"/>
            <lrm_rsc_op id="web_monitor_30000" operation_key="web_monitor_30000" operation="monitor" interval="30000" call-id="16" rc-code="0" op-status="0" transition-key="16:1:0:0" last-rc-change="1740794400" exec-time="20" op-digest="4811cef7f7f94e3a35a70be7916cb2fd"/>
          </lrm_resource>
        </lrm_resources>
      </lrm>
    </node_state>
  </status>
</cib>
