/** What an author has left to do after a Killercoda import. */

/** Common in scenarios, which run on Ubuntu or Kubernetes, and absent from a simulated CentOS machine. */
const FOREIGN =
  /(^|[;&|(]|\b(?:then|do|else) )([ \t]*)((?:sudo +(?:-\w+ +)*)?(?:\w+=\S* +)*)(apt|apt-get|apt-key|add-apt-repository|dpkg|snap|docker|docker-compose|podman|kubectl|kubeadm|helm)(?=\s|$)/gm;

export const foreignCommandsIn = (script: string): string[] => [
  ...new Set([...script.matchAll(FOREIGN)].map((match) => match[4] as string)),
];

/** Makes those commands arguments of `:`. Unlike a comment, that leaves continued lines and `if` blocks intact. */
export const withoutForeignCommands = (script: string): string => script.replace(FOREIGN, '$1$2: $3$4');

const MARK = '# TODO: ';

/** The tasks stay at the top of `lab.yaml` after the notice is closed. */
export const asComments = (tasks: readonly string[]): string =>
  tasks.map((task) => `${MARK}${task.replace(/\s+/g, ' ')}\n`).join('');

export const tasksIn = (yaml: string): string[] =>
  yaml.split('\n').flatMap((line) => (line.startsWith(MARK) ? line.slice(MARK.length) : []));
