import type { Catalog } from '../../../../text/translated';

const en = {
  role: { primary: 'Primary', recovery: 'Recovery' },
  disabled: (resource: string) => `${resource} disabled`,
  lacksTicket: (ticket: string) => `does not hold the ticket ${ticket}`,
  expiresIn: (seconds: number) => `expires in ${seconds} s`,
  votes: 'votes',
  ticketVotes: (ticket: string, votes: number, needed: number, expiring: number) =>
    `Votes for ${ticket}: ${votes}. Needed: ${needed}.${expiring > 0 ? ` About to expire: ${expiring}.` : ''}`,
  needs: (votes: number) => `needs ${votes} ${votes === 1 ? 'vote' : 'votes'}`,
  expectsOnly: (expected: number, needed: number) => `expects only ${expected}, needs ${needed}`,
  waitsForAll: 'needs all votes',
  wonTie: 'wins the tie',
  voteExpires: (seconds: number) => `vote expires in ${seconds} s`,
  recount: (seconds: number) => `recount in ${seconds} s`,
  noRecount: 'too few to recount',
  countedBy: (node: string) => `${node}’s count`,
  ticketLost: 'ticket lost',
};

const ko: typeof en = {
  role: { primary: '주 사이트', recovery: '복구 사이트' },
  disabled: (resource) => `${resource} 비활성`,
  lacksTicket: (ticket) => `${ticket} 티켓 없음`,
  expiresIn: (seconds) => `${seconds}초 뒤 만료`,
  votes: '득표',
  ticketVotes: (ticket, votes, needed, expiring) =>
    `${ticket} 티켓에 ${votes}표를 받았고 ${needed}표가 필요합니다.${expiring > 0 ? ` ${expiring}표는 곧 만료됩니다.` : ''}`,
  needs: (votes) => `${votes}표 필요`,
  expectsOnly: (expected, needed) => `기대 표 ${expected}표, ${needed}표 필요`,
  waitsForAll: '모든 표 필요',
  wonTie: '동수에서 승리',
  voteExpires: (seconds) => `${seconds}초 뒤 표 만료`,
  recount: (seconds) => `${seconds}초 뒤 재집계`,
  noRecount: '표가 모자라 재집계 불가',
  countedBy: (node) => `${node}의 집계`,
  ticketLost: '티켓 잃음',
};

export const votingMessages: Catalog<typeof en> = { en, ko };
