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
  ['curl -u admin:abc https://pdu/1', 'curl -u admin:**** https://pdu/1'],
  ["curl -sk --user 'admin:abc' pdu", "curl -sk --user 'admin:****' pdu"],
  ['Authorization: Basic YTpi', 'Authorization: Basic ****'],
  ["CREATE USER a IDENTIFIED BY 'abc';", 'CREATE USER a IDENTIFIED BY ****;'],
  ["Command '['ipmitool', '-P', 'abc', 'power']'", "Command '['ipmitool', '-P', ****, 'power']'"],
  ["['curl', '-u', 'admin:abc']", "['curl', '-u', 'admin:****']"],
  ["conn.login('admin', 'abc')", "conn.login('admin', ****)"],
  ['with password abc1, not with password file', 'with password **** not with password file'],
  ['New password: abc', 'New password: ****'],
  ['Setting db-password[node1]: (unset) -> abc', 'Setting db-password[node1]: ****'],
  ['pw=abc token=def', 'pw=**** token=****'],
  ['ipmitool -H h -p 623 -U a -P abc power status', 'ipmitool -H h -p 623 -U a -P **** power status'],
  ['ipmitool user set password 2 abc', 'ipmitool user set password 2 ****'],
  ['crm resource param pdu set passwd abc', 'crm resource param pdu set passwd ****'],
  ['cibsecret set pdu passwd abc', 'cibsecret set pdu passwd ****'],
  ['shared-secret "abc";', 'shared-secret ****;'],
  ["update pdu 'password=two words' ip=a", "update pdu 'password=****' ip=a"],
  ['update pdu password=a\\ b ip=a', 'update pdu password=**** ip=a'],
  ['fence_apc_snmp -a pdu -c abc', 'fence_apc_snmp -a pdu -c ****'],
  ['snmpwalk -v3 -A abc -X def pdu', 'snmpwalk -v3 -A **** -X **** pdu'],
  ['redis-cli -a abc ping', 'redis-cli -a **** ping'],
  ['sqlplus sys/abc@orcl', 'sqlplus sys/****@orcl'],
  ['error (sqlplus -S system/abc as sysdba failed)', 'error (sqlplus -S system/**** as sysdba failed)'],
  ['rman target sys/abc', 'rman target sys/****'],
  ['connect sys/"a b" as sysdba', 'connect sys/**** as sysdba'],
  ['(mount -o vers=3.0,user=svc%abc)', '(mount -o vers=3.0,user=svc%****)'],
  ['username=corp/svc%abc', 'username=corp/svc%****'],
  ['bmc-login=ADMIN:abc', 'bmc-login=ADMIN:****'],
  ['smbclient -U svc%abc //nas/b', 'smbclient -U svc%**** //nas/b'],
  ['ipmitool -y 5e21 -k abc power status', 'ipmitool -y **** -k **** power status'],
  ['POST https://hooks.example.com/T0/abc', 'POST https://hooks.example.com/****'],
  ["+  /cib/configuration/a/nvpair[@id='i-3']:  @value=abc", "+  /cib/configuration/a/nvpair[@id='i-3']:  @value=****"],
  [
    'aborted by i doing modify passwd=a b: Configuration change',
    'aborted by i doing modify passwd=****: Configuration change',
  ],
  ["sent 'X-Auth-Token: abc' to bmc", "sent 'X-Auth-Token: ****' to bmc"],
  ['X-Auth-Token: Bearer abc', 'X-Auth-Token: Bearer ****'],
  ['X-Auth-Key: "abc"', 'X-Auth-Key: ****'],
  ['Cookie: sid="abc"; a=b', 'Cookie: ****'],
  ["{'Authorization': 'Bearer abc', 'Accept': 'a'}", "{'Authorization': 'Bearer ****', 'Accept': 'a'}"],
  ['{"Authorization":"Bearer abc"}', '{"Authorization":"Bearer ****"}'],
  ['{"Authorization": "abc"}', '{"Authorization": "****"}'],
  ["{'Cookie': 'sid=abc'}", "{'Cookie': ****}"],
  ['{"vmware-api-session-id": "abc"}', '{"vmware-api-session-id": ****}'],
  ["vmware-api-session-id: 'abc'", 'vmware-api-session-id: ****'],
  ['x-api-key: abc', 'x-api-key: ****'],
  ['vmware-api-session-id: abc', 'vmware-api-session-id: ****'],
  ["sent 'Cookie: a=b; sid=abc' to pdu", "sent 'Cookie: ****' to pdu"],
  ['GET /disk?sv=2&sig=abc&sp=r', 'GET /disk?sv=2&sig=****&sp=r'],
  ['GET /disk?X-Amz-Signature=abc', 'GET /disk?X-Amz-Signature=****'],
  ['POST https://chat.example.com/bot42:abc/send', 'POST https://chat.example.com/bot42:****/send'],
  ['jdbc:oracle:thin:app/abc@db:1521/PRD', 'jdbc:oracle:thin:app/****@db:1521/PRD'],
  ['jdbc:oracle:oci:app/"a@b"@//db/PRD', 'jdbc:oracle:oci:app/****@//db/PRD'],
  ['dial mon:a@b@tcp(db:3306)/app', 'dial mon:****@tcp(db:3306)/app'],
  ['redis://:abc@cache:6379', 'redis://:****@cache:6379'],
  ['CONFIG SET masterauth abc', 'CONFIG SET masterauth ****'],
  ['rwcommunity abc 10.0.0.0/8', 'rwcommunity **** 10.0.0.0/8'],
  ['incominguser initiator abc', 'incominguser initiator ****'],
  ['wsrep_sst_auth=sst:abc', 'wsrep_sst_auth=****'],
  ['racadm -r bmc -u root -p abc serveraction', 'racadm -r bmc -u root -p **** serveraction'],
  ['red \x1b[31m\x07\u202e', 'red \\x1b[31m\\x07\\u202e'],
])('masks %j', (text, masked) => expect(none.mask(text)).toBe(masked));

test.each([
  'A processor failed, forming new configuration: token timed out (3650ms)',
  'Result of start operation for web on node1: ok | call=10 key=web_start_0 rc=0',
  'Accepted password for root from 10.0.0.1',
  'curl -s http://pdu:8080/ -o admin:abc',
  'bypass=1',
  'token: 3000',
  'requirepass is not set in redis.conf',
  'jdbc:oracle:thin:@db:1521/PRD',
  'GET /status?auto=1&design=2',
  'sqlplus / as sysdba @/opt/check.sql',
  'dnf -y install pcs',
  'op : TTY=pts/0 ; PWD=/home/op ; USER=root',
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

const pair = (name: string, value: string) => `<nvpair id="a" name="${name}" value="${value}"/>`;
const knowing = (...values: string[]) => new Secrets(values.map((value) => pair('password', value)));

test('knows a secret by its name, or because its agent declares it private', () => {
  const secrets = new Secrets(['op-secure-params=" pin user username login user_key relogin "']);
  const named = [
    'Password',
    'snmp_community',
    'pass',
    'db_pw',
    'AUTH',
    'key',
    'rootpw',
    'dbpass',
    'hexadecimal_kg',
    'pin',
    'user_key',
    'relogin',
  ];
  const harmless = ['ip', 'bypass', 'passive', 'user', 'username', 'login', ''];
  expect([...named, ...harmless].filter((name) => secrets.isSecret(name))).toEqual(named);
});

test.each([`<nvpair name='passwd' value='Zq"1>'/>`, `<nvpair\n  value="Zq&quot;1&gt;" id='a>b' name="passwd"/>`])(
  'finds the value in %j',
  (cib) => expect(new Secrets([cib]).mask('tried Zq"1>')).toBe('tried ****'),
);

test('decodes the entities of a value, and keeps unknown ones', () => {
  expect(knowing('&lt;Zq&apos;&nbsp;').mask("tried <Zq'&nbsp; once")).toBe('tried **** once');
});

test('does not take placeholders, truth values or the pairs around a secret for one', () => {
  const cib = `<nvpair name="passwd"/><nvpair value="orphan"/>${pair('ip', '10.0.0.1')}`;
  const text = 'TRUE false none ******** orphan 10.0.0.1';
  expect([knowing('TRUE', 'false', 'none', '********').mask(text), new Secrets([cib]).mask(text)]).toEqual([
    text,
    text,
  ]);
  expect(knowing('untrue', 'true-story').mask('untrue true-story')).toBe('**** ****');
});

test('masks a value from four characters as a word, and from eight inside a word too', () => {
  const secrets = knowing('abc', 'defg', 'hijklmn', 'opqrstuv');
  expect(secrets.mask('abc defg xdefg hijklmnx xopqrstuvx')).toBe('abc **** xdefg hijklmnx x****x');
});

test('masks all of a value that begins with another, and takes no value for a pattern', () => {
  expect(knowing('Zq-short', 'Zq-short-and-long', 'Zq.(x)+[').mask('Zq-short-and-long Zq.(x)+[ Zqax[')).toBe(
    '**** **** Zqax[',
  );
});

test('a file with very many or very long values is still read', () => {
  const many = knowing(...Array.from({ length: 1001 }, (_, at) => `value-${at}-end`));
  expect(many.mask('value-0-end value-999-end')).toBe('**** ****');
  const long = 'Zq'.repeat(900);
  expect(knowing(long).mask(long.slice(0, 500))).toBe('****');
});

test.each([
  ['passwd', 'abc', '****'],
  ['bmc-login', 'ADMIN:abc', 'ADMIN:****'],
  ['trap_options', '-u u -A abc -X def', '-u u -A **** -X ****'],
  ['recipient', 'https://chat.example.com/T0/abc', 'https://chat.example.com/****'],
  ['url', 'https://example.com/status', 'https://example.com/status'],
  [null, 'rsc=a -P b', 'rsc=a -P b'],
])('shows the parameter %s=%j as %j', (name, value, shown) => expect(none.shown(name, value)).toBe(shown));

test('a password that is joined to an account is masked whole wherever it appears, and the account is not', () => {
  const secrets = new Secrets(['<nvpair id="u" name="username" value="operator%Zq-joined"/>']);
  expect(secrets.mask('tried Zq-joined for operator')).toBe('tried **** for operator');
  expect(secrets.mask('perator%Zq-joine')).toBe('perator%Zq-joine');
});
