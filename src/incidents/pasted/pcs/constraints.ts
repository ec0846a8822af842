/** Constraints as pcs prints them: with labels before 0.11.6, and as sentences since. */

import type { Element } from '../../../world/xml';
import { element } from '../../../xml/new';
import type { Draft } from '../draft';
import { addChild, references } from '../elements';
import type { Line } from '../lines';
import { attributesOf, elementWith, isPair, required, unquoted, wordsOf } from '../words';
import { withoutLabels } from './labels';
import { isRuleLine, ruleReader } from './rules';

type Kind = 'location' | 'colocation' | 'order' | 'ticket';
type Fields = Record<string, string | undefined>;

const RESOURCE = String.raw`(?:(\w+) )??(?:resource )?'?([^\s'=]+)'?`;
const SENTENCES: Record<Exclude<Kind, 'location'>, [RegExp, string[]]> = {
  colocation: [new RegExp(`^${RESOURCE} with ${RESOURCE}$`), ['rsc-role', 'rsc', 'with-rsc-role', 'with-rsc']],
  order: [new RegExp(`^${RESOURCE} then ${RESOURCE}$`), ['first-action', 'first', 'then-action', 'then']],
  ticket: [new RegExp(`^${RESOURCE}(?: depends on ticket '(.+)')?$`), ['rsc-role', 'rsc', 'ticket']],
};
const LOCATION = /^(?:(\w+) )?resource (pattern )?'(.+?)'(?: (prefers|avoids) node '(\S+)' with score (\S+))?$/;

function sentenceFields(kind: Kind, text: string): Fields {
  if (kind === 'location') {
    const [, role, pattern, name, verb, node, score] = required(LOCATION.exec(text));
    return { role, [pattern ? 'rsc-pattern' : 'rsc']: name, node, score: verb === 'avoids' ? `-${score}` : score };
  }
  const [sentence, names] = SENTENCES[kind];
  const words = wordsOf(text);
  const values = required(sentence.exec(words.filter((word) => !isPair(word)).join(' '))).slice(1);
  const given = names.flatMap((name, at) => (values[at] ? [[name, values[at]]] : []));
  return { ...Object.fromEntries(given), ...attributesOf(words.filter(isPair)) };
}

/** `set A B sequential=false set C`. */
const setsIn = (text: string): Element[] =>
  text
    .split(/(?:^| )set /)
    .slice(1)
    .map(wordsOf)
    .map((words) =>
      element(
        'resource_set',
        attributesOf(words.filter(isPair)),
        references(
          'resource_ref',
          words.filter((word) => !isPair(word)),
        ),
      ),
    );

export function constraintReader(kind: Kind, draft: Draft): (line: Line) => void {
  /** The resource under which locations are listed. */
  let subject: Fields | undefined;
  /** `latest` is the constraint or its last set, which takes a line of options. */
  let open: { constraint: Element; latest: Element; readRule: (line: Line) => void } | undefined;

  function readDetail(line: Line): void {
    const own = required(open);
    const [first, ...words] = wordsOf(line.text);
    if (isRuleLine(line)) own.readRule(line);
    else if (first === 'Resource') own.latest = addChild(own.constraint, elementWith('resource_set', { id: words[1] }));
    else if (first === 'Resources:')
      own.latest.children = references(
        'resource_ref',
        words.map((word) => unquoted(word.replace(/,$/, ''))),
      );
    else Object.assign(own.latest.attributes, attributesOf(wordsOf(line.text)));
  }

  return (line) => {
    if (isRuleLine(line) || /^(?:Resource Set:|Resources: |[\w-]+=)/.test(line.text)) {
      // Without a part of its rule, a constraint would mean something else.
      if (!draft.attempt(line, () => readDetail(line)) && open) {
        draft.definitions.pop();
        open = undefined;
      }
      return;
    }
    open = undefined;
    const { text, labels } = withoutLabels(line.text);
    const begin = (fields: Fields, sets: Element[] = []) => {
      const constraint = draft.add('constraints', elementWith(`rsc_${kind}`, { ...fields, ...labels }, sets), line);
      open = { constraint, latest: constraint, readRule: ruleReader(constraint) };
    };
    const [, heading = '', name] = /^([A-Z][A-Za-z ]{1,20}):(?: (\S+))?$/.exec(text) ?? [];
    if (/^Resource(?: pattern)?$/.test(heading))
      subject = heading === 'Resource' ? { rsc: name } : { 'rsc-pattern': name };
    else if (/^(?:Enabled on|Disabled on|Node|Resource Sets)$/.test(heading)) {
      if (name) begin({ ...required(subject), node: name, score: required(labels.score) });
    } else if (heading === 'Constraint') begin({ id: name, ...required(subject) });
    else if (heading === 'Set Constraint') begin({ id: name });
    else if (text.startsWith('set ')) {
      const [sets = '', options = ''] = text.split(' setoptions ');
      begin(attributesOf(wordsOf(options)), setsIn(sets));
    } else begin(sentenceFields(kind, text));
  };
}
