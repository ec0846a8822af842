import { expect, test } from 'vitest';
import { Secrets } from './secrets';

const none = new Secrets([]);

test.each([
  ['password=hunter2 ip=10.0.0.1', 'password=**** ip=10.0.0.1'],
  ['passwd="two words" login=admin', 'passwd=**** login=admin'],
  ['{"client_secret": "abc", "x": 1}', '{"client_secret": ****, "x": 1}'],
  ['options=username=a,pass=b', 'options=username=a,pass=****'],
  ['OCF_RESKEY_api_key=abc', 'OCF_RESKEY_api_key=****'],
  ['fence_ipmilan -a 10.0.0.1 -l admin -p abc -o status', 'fence_ipmilan -a 10.0.0.1 -l admin -p **** -o status'],
  ['COMMAND=/usr/sbin/pcs host auth -u hacluster -p abc n1', 'COMMAND=/usr/sbin/pcs host auth -u hacluster -p **** n1'],
  ['ipmitool -U a -P abc power status', 'ipmitool -U a -P **** power status'],
  ['mysql -uroot -pabc', 'mysql -uroot -p****'],
  ['agent --password abc --plug 1', 'agent --password **** --plug 1'],
  ['echo abc | passwd --stdin hacluster', 'echo **** | passwd --stdin hacluster'],
  ['GET https://admin:abc@pdu/1', 'GET https://admin:****@pdu/1'],
  ['++ <nvpair id="a" name="password" value="a b"/>', '++ <nvpair id="a" name="password" value=****/>'],
  ['<nvpair value="abc" name="passwd"/>', '<nvpair value=**** name="passwd"/>'],
  ["+  /cib/nvpair[@id='pdu-password']:  @value=a b", "+  /cib/nvpair[@id='pdu-password']:  @value=****"],
  ['crm_resource -r pdu -p password -v abc', 'crm_resource -r pdu -p password -v ****'],
  ['red \x1b[31m\x07\u202e', 'red \\x1b[31m\\x07\\u202e'],
])('masks %j', (text, masked) => expect(none.mask(text)).toBe(masked));

test.each([
  'A processor failed, forming new configuration: token timed out (3650ms)',
  'Result of start operation for web on node1: ok | call=10 key=web_start_0 rc=0',
  'Accepted password for root from 10.0.0.1',
  'send_arp -i 200 -p /run/send_arp eth1',
])('leaves %j alone', (text) => expect(none.mask(text)).toBe(text));

test('masks the value of a secret parameter wherever it turns up', () => {
  const secrets = new Secrets([
    `<nvpair name="password" value="a&amp;b.c"/><nvpair name="pin" value="90210"/><nvpair name="user" value="admin"/>
     <lrm_rsc_op op-secure-params=" pin user "/>`,
  ]);
  expect(secrets.mask('admin tried a&b.c, a&amp;b.c and 90210 at 1790210')).toBe(
    'admin tried ****, **** and **** at 1790210',
  );
});
