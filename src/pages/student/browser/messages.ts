import type { Page, Trouble } from '../../../programs/network/browser/page';
import type { Catalog } from '../../messages/catalog';

const en = {
  title: 'Browser',
  back: 'Back',
  forward: 'Forward',
  reload: 'Reload',
  stop: 'Stop loading',
  machine: 'Browse from',
  address: 'Address',
  page: 'Web page',
  loading: 'Waiting for an answer…',
  paused: 'The clock is paused. The page comes when it runs again.',
  answered: ({ status, reason, server }: Page) =>
    `${status} ${reason} · ${server ? `answered by ${server}` : 'a stand-in: the real internet is never asked'}`,
  again: 'Try again',
  trust: 'Accept the certificate and go on',
  blank: 'The server sent an error and no page. Look into its logs: /var/log/httpd, /var/log/php-fpm.',
  download: 'This is a file, not a page. Fetch it with curl -O in a terminal.',
  start: ['Type an address', 'You see what the chosen machine gets over the network of the lab.'],
  troubles: {
    off: ['This machine is not running', 'Start it, or browse from another one.'],
    address: ['This is no web address', 'An address looks like http://192.168.90.250/ or https://node1:2224/.'],
    name: ['The name is unknown', 'Neither /etc/hosts of this machine nor its name server gives an address for it.'],
    refused: ['Connection refused', 'A machine has this address, but nothing listens on the port. Try ss -ltn there.'],
    timeout: ['Connection timed out', 'No answer in 30 seconds: the packets are lost on the way.'],
    'no-route': [
      'No route to host',
      'No machine within reach has this address now. During a failover, try again soon.',
    ],
    prohibited: [
      'Rejected by a firewall',
      'curl calls this "No route to host". Try firewall-cmd --list-all on the server.',
    ],
    'network-unreachable': ['Network is unreachable', 'This machine has no route to the address. Try ip route.'],
    'not-tls': ['No secure connection', 'The server does not speak TLS on this port. Try http://.'],
    'self-signed': [
      'The certificate is self-signed',
      'Nobody vouches for this server. A new pcsd is always like this.',
    ],
    empty: ['The server sent nothing', 'It may be frozen, speak no HTTP, or want https://, as pcsd does.'],
    redirects: ['Too many redirections', 'The server sends the browser round in a circle. curl -I shows where to.'],
  } satisfies Record<Trouble, string[]>,
};

const ko: typeof en = {
  title: '브라우저',
  back: '뒤로',
  forward: '앞으로',
  reload: '새로 고침',
  stop: '불러오기 중지',
  machine: '접속을 시작할 머신',
  address: '주소',
  page: '웹 페이지',
  loading: '응답을 기다리는 중…',
  paused: '시계가 멈춰 있습니다. 다시 흐르면 페이지를 받습니다.',
  answered: ({ status, reason, server }) =>
    `${status} ${reason} · ${server ? `${server}에서 응답` : '모의 응답: 실제 인터넷에는 접속하지 않습니다'}`,
  again: '다시 시도',
  trust: '인증서를 수락하고 계속',
  blank: '서버가 페이지 없이 오류만 보냈습니다. /var/log/httpd와 /var/log/php-fpm의 로그를 확인합니다.',
  download: '페이지가 아니라 파일입니다. 터미널에서 curl -O로 받습니다.',
  start: ['주소를 입력합니다', '선택한 머신이 실습 네트워크를 통해 받는 페이지를 보여 줍니다.'],
  troubles: {
    off: ['이 머신이 실행 중이 아닙니다', '머신을 켜거나 다른 머신을 선택합니다.'],
    address: ['웹 주소가 아닙니다', 'http://192.168.90.250/ 또는 https://node1:2224/ 형식으로 입력합니다.'],
    name: ['이름을 찾을 수 없습니다', '이 머신의 /etc/hosts에서도 네임 서버에서도 주소를 얻지 못했습니다.'],
    refused: [
      '연결이 거부되었습니다',
      '머신은 있지만 그 포트에서 기다리는 서버가 없습니다. 그 머신에서 ss -ltn을 봅니다.',
    ],
    timeout: ['연결 시간이 초과되었습니다', '30초 동안 응답이 없습니다. 패킷이 도중에 사라집니다.'],
    'no-route': [
      '호스트에 도달할 수 없습니다',
      '지금 이 주소로 응답하는 머신이 없습니다. 페일오버 중이면 잠시 뒤 다시 시도합니다.',
    ],
    prohibited: [
      '방화벽이 거절했습니다',
      'curl에서는 "No route to host"로 보입니다. 서버에서 firewall-cmd --list-all을 봅니다.',
    ],
    'network-unreachable': [
      '네트워크에 도달할 수 없습니다',
      '이 머신에 그 주소로 가는 경로가 없습니다. ip route를 봅니다.',
    ],
    'not-tls': ['보안 연결을 할 수 없습니다', '서버가 이 포트에서 TLS를 쓰지 않습니다. http://로 접속합니다.'],
    'self-signed': [
      '자체 서명된 인증서입니다',
      '이 서버를 보증하는 기관이 없습니다. 새로 설치한 pcsd는 항상 그렇습니다.',
    ],
    empty: [
      '서버가 아무것도 보내지 않았습니다',
      '서버가 멈췄거나, HTTP 서버가 아니거나, pcsd처럼 https://를 요구합니다.',
    ],
    redirects: ['리디렉션이 너무 많습니다', '서버가 브라우저를 계속 다른 곳으로 보냅니다. curl -I로 목적지를 봅니다.'],
  },
};

export const browserMessages: Catalog<typeof en> = { en, ko };
