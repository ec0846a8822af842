/** Mistakes in the quorum section of a corosync.conf. */

import { type CorosyncConfig, lastValue, sectionsOf, valuesUnder, valueUnder } from '../../corosync/config';
import { configuredVotes, parseCount, quorumOptions, quorumRefusal } from '../../corosync/quorum-options';
import { namesIn } from '../../kernel/support';
import { nearest } from '../../text/nearest';
import type { Catalog } from '../../text/translated';
import { type Statement, statement } from './statement';

const QUORUM_KEYS =
  namesIn(`provider votes expected_votes expected_votes_tracking two_node wait_for_all last_man_standing
  last_man_standing_window auto_tie_breaker auto_tie_breaker_node allow_downscale leaving_timeout`);

const en = {
  refused: (reason: string) => `Corosync will not start with this quorum section: "${reason}"`,
  neverQuorate: (expected: number, needed: number, available: number) =>
    `expected_votes is ${expected}, so quorum needs ${needed} votes, but corosync.conf provides only ${available}. Add the missing nodes to the nodelist, or remove expected_votes.`,
  misspelt: (meant: string) =>
    `The quorum section has a setting that is spelt almost like ${meant}. Corosync ignores it without a warning.`,
};

const ko: typeof en = {
  refused: (reason) => `이 quorum 섹션으로는 corosync가 시작되지 않습니다: "${reason}"`,
  neverQuorate: (expected, needed, available) =>
    `expected_votes 값이 ${expected}이므로 쿼럼에 ${needed}표가 필요하지만 corosync.conf에는 ${available}표뿐입니다. 빠진 노드를 nodelist에 추가하거나 expected_votes를 지우십시오.`,
  misspelt: (meant) =>
    `quorum 섹션에 ${meant} 설정의 오타로 보이는 항목이 있습니다. corosync는 경고 없이 이를 무시합니다.`,
};

const messages: Catalog<typeof en> = { en, ko };

const say = (words: (t: typeof en) => string) => statement(({ language }) => words(messages[language]));

export function reviewConf(config: CorosyncConfig): Statement[] {
  const misspelt = valuesUnder(config, ['quorum']).flatMap(([key]) =>
    QUORUM_KEYS.includes(key) ? [] : (nearest(key, QUORUM_KEYS) ?? []),
  );

  return [...voteProblems(config), ...misspelt.map((meant) => say((t) => t.misspelt(meant)))];
}

function voteProblems(config: CorosyncConfig): Statement[] {
  const given = (key: string) => {
    const path = ['quorum', ...key.split('.')];
    return valueUnder(config, path.slice(0, -1), path.at(-1) as string);
  };
  const nodes = sectionsOf(config, 'nodelist')
    .flatMap((list) => sectionsOf(list, 'node'))
    .map((node) => ({ votes: parseCount(lastValue(node, 'quorum_votes') ?? given('votes')) ?? 1 }));
  // An excerpt or a file of corosync 1 has no nodelist, so its votes are unknown.
  if (nodes.length === 0 || given('provider') !== 'corosync_votequorum') return [];

  const refusal = quorumRefusal(given, nodes);
  if (refusal) return [say((t) => t.refused(refusal))];

  const options = quorumOptions(given, nodes);
  const expected = configuredVotes(options, nodes);
  const available = configuredVotes({ ...options, expectedVotes: null }, nodes);
  const needed = Math.floor(expected / 2) + 1;
  // These options let fewer votes than a majority have quorum.
  const hasException = options.twoNode || options.autoTieBreaker;

  return available < needed && !hasException ? [say((t) => t.neverQuorate(expected, needed, available))] : [];
}
