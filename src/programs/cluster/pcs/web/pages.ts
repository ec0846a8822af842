import { entryOf } from '../../../../kernel/records';
import { field, type Html, html, htmlDocument } from '../../../../servers/html';
import type { Element } from '../../../../world/xml';
import { childNamed, descendant, walk } from '../../../../xml/walk';
import { offers, SECTIONS } from './actions';

const STYLE = `body{margin:0;background:#f0f0f0;color:#151515;font:14px/1.5 system-ui,sans-serif}a{color:#0059b3}
header,nav{display:flex;flex-wrap:wrap;gap:2px 12px;padding:7px 12px}header{justify-content:space-between;background:#151515;color:#fff}
header a{color:#fff}nav{background:#fff}[aria-current=true]{color:inherit;font-weight:700;text-decoration:none}main{padding:0 12px 12px}
h1{margin:10px 0;font-size:18px}form,pre{margin:6px 0;padding:7px 10px;background:#fff}pre{font-size:12px;white-space:pre-wrap}
p{margin:0 0 4px}label{display:block;margin-bottom:6px}input,select{box-sizing:border-box;width:100%;font:inherit}.members{margin-left:16px}
button{margin:2px 0;padding:4px 8px;border:1px solid #0059b3;border-radius:3px;background:#fff;color:#0059b3}
.good{color:#1e6b14}.bad,[role=alert]{color:#a30000}`;

/** A cluster as one node's pcsd finds it. */
export interface Cluster {
  readonly name: string;
  readonly nodes: readonly string[];
  /** What crm_mon says; null: it says nothing. */
  readonly status: Element | null;
}

export function framed(user: string | undefined, main: Html, bar?: Html): string {
  const leave = user && html`<span>${user} · <a href="/ui/logout">Logout</a></span>`;
  return htmlDocument(
    'pcs web UI',
    STYLE,
    html`<header><b>HA Cluster Management</b>${leave}</header>\n${bar}<main>\n${main}\n</main>`,
  );
}

export const loginForm = (failed: boolean): Html => html`<h1>Log in to your account</h1>
<form method="post" action="/ui/login">
${failed && html`<p role="alert">The username or password you entered is incorrect</p>`}
<p>Log in with user hacluster, or another member of the group haclient.</p>
${field('Username', 'username')}${field('Password', 'password', '', 'password')}<button>Log in</button>
</form>`;

const titleOf = (section: string) => section.replace('-', ' ').replace(/^./, (first) => first.toUpperCase());

export const tabs = (present: string): Html =>
  html`<nav>${SECTIONS.map((each) => html`<a href="/ui/${each}" aria-current="${String(each === present)}">${titleOf(each)}</a> `)}</nav>\n`;

const state = (isGood: boolean, text: string) => html`<span class="${isGood ? 'good' : 'bad'}">${text}</span>`;

const buttons = (actions: readonly string[]) =>
  actions.map((action) => html`<button name="action" value="${action}">${action}</button> `);

export const form = (fields: Html, action: string): Html =>
  html`<form method="post">${fields}${buttons([action])}</form>\n`;

/** A thing, and what can be done to it. */
const card = (name: string, about: Html, actions: readonly string[]) =>
  html`<form method="post" aria-label="${name}"><input type="hidden" name="name" value="${name}"><p>${about}</p>${buttons(actions)}</form>\n`;

export function heading({ name, status }: Cluster): Html {
  const isQuorate = status && descendant(status, 'summary', 'current_dc')?.attributes.with_quorum === 'true';
  return html`<h1>${name} <small>${status && state(!!isQuorate, isQuorate ? 'quorate' : 'no quorum')}</small></h1>\n`;
}

const listed = ({ status }: Cluster, list: string) => (status && childNamed(status, list)?.children) ?? [];

export function nodeList(cluster: Cluster): Html {
  return html`${cluster.nodes.map((name) => {
    const node = listed(cluster, 'nodes').find(({ attributes }) => attributes.name === name);
    if (!node) return card(name, html`<b>${name}</b> unknown`, ['Start', 'Stop']);
    const is = (flag: string) => entryOf(node.attributes, flag) === 'true';
    const words = [is('online') ? 'online' : 'offline', ...['unclean', 'standby', 'maintenance'].filter(is)].join(', ');
    return card(name, html`<b>${name}</b> ${state(words === 'online', words)}${is('is_dc') && ' · DC'}`, [
      is('online') ? 'Stop' : 'Start',
      is('standby') ? 'Unstandby' : 'Standby',
      is('maintenance') ? 'Unmaintenance' : 'Maintenance',
    ]);
  })}`;
}

function resourceCard(section: string, { name: kind, attributes, children }: Element): Html {
  const { resource_agent: agent = kind, role = '', failed, managed, target_role, disabled } = attributes;
  const id = attributes.id?.replace(/:\d+$/, '') ?? '';
  const members = children.filter(({ name }) => name !== 'node').map((member) => resourceCard(section, member));
  if (kind === 'replica') return html`${members}`;
  const nodes = children.filter(({ name }) => name === 'node').map((node) => node.attributes.name);
  const place = state(nodes.length > 0 && failed !== 'true', [failed === 'true' ? 'FAILED' : role, ...nodes].join(' '));
  const actions = [
    target_role === 'Stopped' || disabled === 'true' ? 'Enable' : 'Disable',
    managed === 'false' ? 'Manage' : 'Unmanage',
    'Cleanup',
    'Refresh',
  ].filter((action) => offers(section, action));
  const about = html`<a href="/ui/${section}/${id}"><b>${id}</b></a> <small>${agent}</small> ${kind === 'resource' && place}`;
  return html`${card(id, about, actions)}${members.length > 0 && html`<div class="members">${members}</div>\n`}`;
}

const OPTIONS = field('Options (name=value …)', 'options');

export function resourceList(cluster: Cluster, section: string): Html {
  const fences = (resource: Element) =>
    [...walk(resource)].some(({ attributes }) => attributes.resource_agent?.startsWith('stonith:'));
  const resources = listed(cluster, 'resources').filter(
    (resource) => fences(resource) === (section === 'fence-devices'),
  );
  const failures = listed(cluster, 'failures').map(
    ({ attributes: { op_key, node, exitstatus, exitreason } }) =>
      html`<p class="bad">${op_key} on ${node}: ${exitstatus} ${exitreason}</p>\n`,
  );
  return html`${failures}${resources.map((resource) => resourceCard(section, resource))}${form(html`${field('Name', 'name')}${field('Agent', 'agent')}${OPTIONS}`, 'Create')}`;
}

export function resourceForms({ nodes }: Cluster, section: string, id: string): Html {
  const named = html`<input type="hidden" name="name" value="${id}">`;
  const choice = html`${named}<label>Node <select name="node">${nodes.map((node) => html`<option>${node}</option>`)}</select></label>`;
  return html`${form(html`${named}${OPTIONS}`, 'Update')}${offers(section, 'Move') && form(choice, 'Move')}${form(named, 'Delete')}`;
}
