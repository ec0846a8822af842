import { describe, expect, it } from 'vitest';
import { profileOf } from '../../../machine/distribution/profile';
import { formatService, formatZone } from '../../../network/firewall-files';
import { PACKAGED_SERVICES } from '../../../network/firewall-services';
import { packagedFirewallFiles } from '../../../network/firewall-zones';
import { readService, readZone } from './definition';

/** Written by firewalld 1.3.3 from a zone with everything in it. */
const ZONE = `<?xml version="1.0" encoding="utf-8"?>
<zone target="%%REJECT%%">
  <short>A &lt;b&gt; &amp; "c" 'd'</short>
  <description>x
y &amp; z</description>
  <service name="ssh"/>
  <service name="http"/>
  <port port="80" protocol="tcp"/>
  <protocol value="gre"/>
  <icmp-block name="echo-reply"/>
  <masquerade/>
  <forward-port port="80" protocol="tcp" to-port="8080"/>
  <forward-port port="81" protocol="tcp" to-addr="1.2.3.4"/>
  <source-port port="1" protocol="udp"/>
  <rule family="ipv4">
    <source address="10.0.0.1"/>
    <service name="http"/>
    <log prefix="a&amp;'&lt;b" level="info">
      <limit value="3/m"/>
    </log>
    <accept/>
  </rule>
  <rule family="ipv4">
    <source address="10.0.0.1" invert="True"/>
    <drop/>
  </rule>
  <rule>
    <service name="ssh"/>
    <audit>
      <limit value="1/s"/>
    </audit>
    <accept/>
  </rule>
  <rule family="ipv4">
    <source address="1.2.3.4"/>
    <mark set="0x1"/>
  </rule>
  <interface name="eth0"/>
  <source address="10.0.0.0/8"/>
  <source ipset="foo"/>
  <source address="00:11:22:33:44:55"/>
  <icmp-block-inversion/>
  <forward/>
</zone>
`;

/** What firewalld 1.3.3 answered to files that people might save. */
const REFUSED: readonly [text: string, answer: string][] = [
  ['<zone><short>a</shrt></zone>', 'INVALID_ZONE: not a valid zone file: mismatched tag: line 1, column 16'],
  ['', 'INVALID_ZONE: not a valid zone file: no element found: line 1, column 0'],
  ['<zone>', 'INVALID_ZONE: not a valid zone file: no element found: line 1, column 6'],
  ['x', 'INVALID_ZONE: not a valid zone file: syntax error: line 1, column 0'],
  ['<zone><foo/></zone>', 'PARSE_ERROR: Unexpected element foo'],
  ['<zone><service/></zone>', 'PARSE_ERROR: Missing attribute name for service'],
  ['<zone><port port="80"/></zone>', 'PARSE_ERROR: Missing attribute protocol for port'],
  ['<zone foo="bar"/>', 'PARSE_ERROR: zone: Unexpected attribute foo'],
  ['<zone target="FOO"/>', 'INVALID_TARGET: FOO'],
  ['<zone a="1" a="2"/>', 'INVALID_ZONE: not a valid zone file: duplicate attribute: line 1, column 12'],
  ['<zone>&nbsp;</zone>', 'INVALID_ZONE: not a valid zone file: undefined entity: line 1, column 6'],
  ['<zone/>x', 'INVALID_ZONE: not a valid zone file: junk after document element: line 1, column 7'],
  [
    '<?xml version="1.0" encoding="UTF-16"?><zone/>',
    'INVALID_ZONE: not a valid zone file: encoding specified in XML declaration is incorrect: line 1, column 30',
  ],
  [
    '\n<?xml version="1.0"?><zone/>',
    'INVALID_ZONE: not a valid zone file: XML or text declaration not at start of entity: line 2, column 0',
  ],
  [
    '<zone><port port=80 protocol="tcp"/></zone>',
    'INVALID_ZONE: not a valid zone file: not well-formed (invalid token): line 1, column 17',
  ],
  ['<!-- a -- b --><zone/>', 'INVALID_ZONE: not a valid zone file: not well-formed (invalid token): line 1, column 9'],
  ['<zone', 'INVALID_ZONE: not a valid zone file: unclosed token: line 1, column 0'],
  ['<zone><source address="x"/></zone>', 'INVALID_ADDR: x'],
  ['<zone><short>a<b/></short></zone>', 'PARSE_ERROR: Unexpected element b'],
];

describe("firewalld's files", () => {
  it('are read and written as firewalld does', () => {
    expect(formatZone(readZone(ZONE))).toBe(ZONE);
    expect(readZone(ZONE).zone.richRules[1]).toBe('rule family="ipv4" source NOT address="10.0.0.1" drop');
  });

  it('may have a byte-order mark and the line ends of Windows', () => {
    expect(readZone(`\ufeff${ZONE.replaceAll('\n', '\r\n')}`)).toEqual(readZone(ZONE));
  });

  it('are refused in its words', () => {
    for (const [text, answer] of REFUSED) expect(() => readZone(text), text).toThrow(answer);
    expect(() => readService('<service><foo/></service>')).toThrow('PARSE_ERROR: Unexpected element foo');
  });

  it('say the same after they were written, for each packaged service', () => {
    const files = packagedFirewallFiles(profileOf({ distribution: 'centos-stream-9' }).firewalld.extraServices).filter(
      ({ path }) => path.includes('/services/'),
    );
    expect(files.length).toBe(PACKAGED_SERVICES.size);
    for (const { content } of files) {
      const service = readService(content);
      expect(readService(formatService(service))).toEqual(service);
    }
  });
});
