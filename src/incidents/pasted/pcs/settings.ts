/** The small sections of `pcs config`: nodes, properties, defaults, fencing levels, tags and alerts. */

import type { Element } from '../../../world/xml';
import { element } from '../../../xml/new';
import type { Draft, Section } from '../draft';
import { addChild } from '../elements';
import type { Line } from '../lines';
import { nvpairOf, required, wordsOf } from '../words';
import { setReader } from './resources';

type Reader = (line: Line) => void;

export const nodeReader =
  (draft: Draft): Reader =>
  (line) => {
    // "pcs status nodes" has the same heading.
    const names = wordsOf(line.text.replace(/^(?:Online|Standby[^:]*|Maintenance|Offline):/, ''));
    required(names.every((name) => /^\w[\w.:-]*$/.test(name) && !name.endsWith(':')));
    for (const uname of names) draft.add('nodes', element('node', { uname }), line);
  };

export const nodeSetReader =
  (name: string, draft: Draft): Reader =>
  (line) => {
    const [, uname = '', values = ''] = required(/^(\S+):(?: (.*))?$/.exec(line.text));
    draft.add('nodes', element('node', { uname }, [element(name, {}, wordsOf(values).map(nvpairOf))]), line);
  };

/** Properties or defaults. `title` follows the colon of the section's heading. */
export function optionReader(section: Section, draft: Draft, title: string): Reader {
  let below: Reader | undefined;
  const [name, usualId] =
    section === 'crm_config'
      ? ['cluster_property_set', 'cib-bootstrap-options']
      : ['meta_attributes', `${section}-options`];
  return (line) => {
    if (line.text === 'No defaults set') return;
    const begin = (text: string) => setReader(draft.add(section, element(name), line), text);
    const heading = /^Meta Attrs(?: \([a-z ]+\))?:(.*)$/.exec(line.text);
    if (heading) below = begin(heading[1] ?? '');
    else {
      below ??= begin(title || usualId);
      const [, option, value = ''] = /^((?!Rule|Expression|Duration)[\w#.-]+):(?: (.*))?$/.exec(line.text) ?? [];
      below(option ? { ...line, text: `${option}="${value.replaceAll('"', '\\"')}"` } : line);
    }
  };
}

export function levelReader(draft: Draft): Reader {
  let target: Record<string, string> | undefined;
  return (line) => {
    const [, index, devices = ''] = /^Level (\d)(?: -|:) (.+)$/.exec(line.text) ?? [];
    if (index) {
      const level = element('fencing-level', { ...required(target), index, devices: devices.replace(/[ ,]+/g, ',') });
      return void draft.add('fencing-topology', level, line);
    }
    target = undefined;
    const [, kind, name = ''] = required(/^(?:Node|Target)(?: \((\w+)\))?: (.+)$/.exec(line.text));
    const [attribute = '', value] = name.split('=');
    if (kind === 'regexp') target = { 'target-pattern': name };
    else target = value === undefined ? { target: name } : { 'target-attribute': attribute, 'target-value': value };
  };
}

export function tagReader(draft: Draft): Reader {
  let open: { tag: Element; indent: number } | undefined;
  return (line) => {
    if (line.text === 'No tags defined') return;
    const [id] = required(/^[\w.-]+$/.exec(line.text));
    if (open && line.indent > open.indent) addChild(open.tag, element('obj_ref', { id }));
    else open = { tag: draft.add('tags', element('tag', { id }), line), indent: line.indent };
  };
}

/** A copy runs no alerts, so only their names are needed. */
export const alertReader =
  (draft: Draft): Reader =>
  (line) => {
    const [, id, path = ''] = /^Alert: (\S+) \(path=(.*)\)$/.exec(line.text) ?? [];
    if (id) draft.add('alerts', element('alert', { id, path }), line);
    else if (line.text !== 'No alerts defined') draft.stray.push(line);
  };
