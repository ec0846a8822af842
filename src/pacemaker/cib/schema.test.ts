/** The verdicts are those of the real validator. */
import { expect, it } from 'vitest';
import { parseXml } from '../../xml/parse';
import { COURSE } from '../release/course';
import { validateCib } from './schema';

const DUMMY = '<primitive id="p" class="lsb" type="x"/>';
const RULE = '<rule id="r" score="1"><expression id="e" attribute="a" operation="defined"/></rule>';

function cibWith({ options = '', resources = '', constraints = '' }): string {
  return `<cib validate-with="pacemaker-3.9" admin_epoch="0" epoch="1" num_updates="0"><configuration>
    <crm_config><cluster_property_set id="set">${options}</cluster_property_set></crm_config><nodes/>
    <resources>${DUMMY}${resources}</resources><constraints>${constraints}</constraints></configuration></cib>`;
}

const ACCEPTED = [
  { options: '<nvpair id="o" name="cluster-infrastructure" value="corosync"/>' },
  { options: '<nvpair id-ref="set" name="other"/>' },
  { resources: '<primitive id="q" class="ocf" provider="x" type="x"/>' },
  { resources: '<template id="t" class="systemd" type="x"/><primitive id="q" template="t"/>' },
  { resources: '<bundle id="b"><podman image="i" promoted-max="1"/></bundle>' },
  { constraints: '<rsc_location id="l" rsc-pattern="p.*" role="Promoted" node="n" score="-INFINITY"/>' },
  { constraints: `<rsc_location id="l" rsc="p"><rule id="outer" score="1">${RULE}</rule></rsc_location>` },
];

const REFUSED = [
  [{ options: '<nvpair id="o" name="stonith_enabled" value="false"/>' }, 'Invalid attribute name for element nvpair'],
  [
    { options: '<nvpair id="o" name="cluster-infrastructure" value="cman"/>' },
    'Invalid attribute value for element nvpair',
  ],
  [{ options: '<nvpair id-ref="set" value="1"/>' }, 'Invalid attribute value for element nvpair'],
  [{ options: RULE + RULE.replaceAll('id="', 'id="x') }, 'Extra element rule in interleave'],
  [{ resources: '<primitive id="q" class="ocf" type="x"/>' }, 'Element primitive failed to validate attributes'],
  [
    { resources: '<primitive id="q" class="lsb" provider="x" type="x"/>' },
    'Element primitive failed to validate attributes',
  ],
  [{ resources: '<group id="g"/>' }, 'Expecting an element primitive, got nothing'],
  [{ resources: '<clone id="c"/>' }, 'Element clone failed to validate content'],
  [
    { constraints: '<rsc_location id="l" rsc="p" node="n" score="INF"/>' },
    'Invalid attribute score for element rsc_location',
  ],
  [
    { constraints: `<rsc_location id="l" rsc="p" node="n" score="1">${RULE}</rsc_location>` },
    'Element rsc_location failed to validate content',
  ],
  [
    { constraints: '<rsc_order id="o" first="p" then="p" kind="mandatory"/>' },
    'Invalid attribute kind for element rsc_order',
  ],
  [{ constraints: '<rsc_order id="o" first="p" then="q"/>' }, 'IDREF attribute then references an unknown ID "q"'],
] as const;

const messagesFor = (sections: Parameters<typeof cibWith>[0]) =>
  validateCib(parseXml(cibWith(sections)), COURSE).map(({ message }) => message);

it.each(ACCEPTED)('accepts %j', (sections) => {
  expect(messagesFor(sections)).toEqual([]);
});

it.each(REFUSED)('refuses %j', (sections, message) => {
  expect(messagesFor(sections)).toEqual([message]);
});

it.each([
  ['', 'crm_config'],
  ['<resources/><constraints/>', 'crm_config'],
  ['<crm_config/>', 'nodes'],
  ['<crm_config/><nodes/>', 'resources'],
  ['<crm_config/><nodes/><resources/>', 'constraints'],
])('with only the sections "%s", asks for %s first', (sections, missing) => {
  const cib = cibWith({}).replace(/<crm_config>.*<\/constraints>/s, sections);
  expect(validateCib(parseXml(cib), COURSE)[0]?.message).toBe(`Expecting an element ${missing}, got nothing`);
});
