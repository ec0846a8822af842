/** The resources that an exercise works on without creating them, and the pages of its web server. */
import { captures, isMentioned, unique } from '../patterns';
import { ADDRESS, gateways, virtualAddresses } from '../site/addresses';
import type { Source } from '../site/source';
import { opening } from './access';
import { assumesCluster } from './cluster';
import {
  firewalledMachines,
  hasAgent,
  onEach,
  type Prerequisite,
  type Setting,
  type Typed,
  types,
} from './prerequisite';

const ROLE = '(?:(?:start|stop|promote|demote|[Pp]romoted|[Uu]npromoted|[Mm]aster|[Ss]lave) )?';
const ID = '([A-Za-z][\\w.-]*)';
const REFERENCES = [
  `resource (?:meta|update|move\\S*|ban|clear|disable|enable|manage|unmanage|restart|cleanup|clone|utilization|delete|op (?:add|remove|delete)) ${ID}`,
  `constraint location ${ID} (?:prefers|avoids|rule)`,
  `constraint (?:colocation add|order) ${ROLE}${ID} (?:with|then)`,
  `constraint [^;&]* (?:with|then) ${ROLE}${ID}`,
  'resource group add \\S+((?: [A-Za-z][\\w.-]*)+)',
].map((pattern) => new RegExp(pattern, 'g'));

const PAGE = 'hostname > /var/www/html/index.html';
const STATUS_PAGE = `printf '<Location /server-status>\\nSetHandler server-status\\nRequire local\\n</Location>\\n' > /etc/httpd/conf.d/status.conf`;

/** The ids that commands use, and none creates. */
export function foreignResources({ commands, created }: Source): string[] {
  const own = [
    ...created.map(({ id }) => id),
    ...captures(
      commands,
      /(?:group(?: add)?|\bms|(?<=; )clone|tag create|bundle create|(?:clone|promotable) \S+)[ =]([\w.-]+)/g,
    ),
  ];
  const used = REFERENCES.flatMap((pattern) => captures(commands, pattern)).flatMap((list) => list.trim().split(' '));
  return unique(used.map((id) => id.replace(/-clone$/, ''))).filter((id) => !own.includes(id));
}

/** The members of a group, as the output of `pcs status` shows them. */
function membersOf(id: string, { text }: Source): string[] {
  const shown = new RegExp(`Resource Group: ${RegExp.escape(id)}:?((?:\\n {3,}.*\\(.*)+)`).exec(text)?.[1];
  return captures(shown ?? '', /([\w-]+)\s+\((?:ocf|systemd)/g);
}

export function resourcePrerequisites(setting: Setting): Prerequisite[] {
  const { source, site, nodes, cast } = setting;
  if (!assumesCluster(source)) return [];

  const { text, prose, created } = source;
  const shownAgent = (id: string) =>
    new RegExp(`\\b${RegExp.escape(id)}\\s+\\((?:ocf|systemd):\\S*?(\\w+)\\)`).exec(text)?.[1];
  const isDescribed = (id: string) => isMentioned(prose, id) || shownAgent(id) || text.includes(`Group: ${id}`);
  const shown = captures(text, /Resource Group: ([\w-]+)|([\w-]+)\s+\((?:ocf|systemd):/g);
  // A name that only a command has is more likely a typo.
  const createsAny = source.commands.some((command) => /\b(resource|stonith) create /.test(command));
  const ids = unique([...foreignResources(source), ...(createsAny ? [] : shown)]).filter(
    (id) =>
      (isDescribed(id) || !createsAny) &&
      !source.commands.some(
        (command) =>
          command.includes(`group add ${id} `) || new RegExp(`(?<!\\S)${RegExp.escape(id)}\\b.*\\$`).test(command),
      ),
  );

  const taken = [
    site.hypervisor.address,
    ...gateways(source),
    ...created.flatMap(({ parameters }) => [...parameters.values()]),
  ];
  const spare = unique([...virtualAddresses(source), ...captures(text, new RegExp(ADDRESS, 'g'))]).filter(
    (address) =>
      !taken.includes(address) &&
      site.networks.some(
        (network) => network.isUsable(address) && !cast.machines.has(address) && network.router !== address,
      ),
  );
  const agentOf = (id: string) => {
    const kind = shownAgent(id) ?? id;
    const address = /ip\d*$|^v?ip|addr/i.test(kind) ? spare.shift() : undefined;
    if (address) return `ocf:heartbeat:IPaddr2 ip=${address}`;
    return /apache|http|web|www/i.test(kind) && /apache|httpd|curl/i.test(text)
      ? 'ocf:heartbeat:apache'
      : 'ocf:heartbeat:Dummy';
  };

  const groups = new Map(
    ids.map((id) => [id, membersOf(id, source).filter((member) => !created.some((each) => each.id === member))]),
  );
  const members = [...groups.values()].flat();
  const definitions = [...groups].flatMap(([id, own]) => {
    if (members.includes(id)) return [];
    return own.length > 0 ? own.map((member) => `${member} ${agentOf(member)} --group ${id}`) : `${id} ${agentOf(id)}`;
  });
  if (definitions.length === 0) return [];

  const servers = definitions.some((each) => each.includes(':apache')) ? nodes : [];
  const commands: Typed[] = [
    [servers, `dnf -y install httpd && ${PAGE} && ${STATUS_PAGE}`],
    [setting.site.system === 'debian' ? servers : [], 'systemctl disable --now apache2'],
    [servers.filter((node) => firewalledMachines(setting).includes(node)), opening(['http'])],
    ...definitions.map((definition): Typed => [nodes.slice(0, 1), `pcs resource create ${definition}`]),
  ];
  const all = definitions.join('; ');
  return [
    {
      text: {
        ko: `본문에서 짐작한 다음 리소스가 이미 있습니다: ${all}`,
        en: `These resources exist, as guessed from the text: ${all}.`,
      },
      commands,
    },
  ];
}

/** A web server that is installed already has its pages too. */
export function webPrerequisites(setting: Setting): Prerequisite[] {
  if (!hasAgent(setting, /^(apache|httpd)$/) || types(setting, /install .*\b(httpd|apache2)\b/)) return [];
  const { nodes } = setting;
  const needsStatus = types(setting, /statusurl=\S*server-status/) && !types(setting, /SetHandler/);
  return [
    ...onEach(types(setting, /index\.html/) ? [] : nodes, PAGE, (all) => ({
      ko: `${all}의 시작 페이지가 호스트 이름을 보여 줍니다.`,
      en: `The start page on ${all} shows the host's name.`,
    })),
    ...onEach(needsStatus ? nodes : [], STATUS_PAGE, (all) => ({
      ko: `${all}의 Apache에 /server-status 페이지가 있습니다.`,
      en: `Apache on ${all} has the page /server-status.`,
    })),
  ];
}
