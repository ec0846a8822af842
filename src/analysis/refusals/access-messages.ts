import { quoteIfNeeded as quote } from '../../shell/bash/quote';
import type { Wordings } from './wording';

export const ACCESS = {
  'host-key.changed': ({ machine, subject: host, detail: file }) => ({
    ko: `${host}의 호스트 키가 ${machine}의 ${file} 파일에 기록된 것과 다릅니다.`,
    en: `The host key of ${host} is not the one in ${file} on ${machine}.`,
    look: `ssh-keygen -F ${quote(host)} -f ${quote(file)}`,
  }),
  'account.unknown': ({ machine, subject: user }) => ({
    ko: `${machine}에 ${user} 계정이 없습니다.`,
    en: `${machine} has no account ${user}.`,
    look: `id ${quote(user)}`,
  }),
  'account.group': ({ machine, subject: user, detail: group }) => ({
    ko: `${machine}의 ${user} 계정이 ${group} 그룹에 속해 있지 않습니다.`,
    en: `${user} is not in the group ${group} on ${machine}.`,
    look: `id ${quote(user)}`,
  }),
  'account.expired': ({ machine, subject: user }) => ({
    ko: `${machine}의 ${user} 계정이 만료되었습니다.`,
    en: `The account ${user} on ${machine} has expired.`,
    look: `chage -l ${quote(user)}`,
  }),
  'account.policy': ({ machine, subject: user, detail: setting }) => ({
    ko: `${machine}의 sshd 설정이 ${user} 계정의 이 로그인을 허용하지 않습니다(${setting}).`,
    en: `The settings of sshd on ${machine} forbid this login as ${user} (${setting}).`,
    look: "grep -riE '^(PermitRoot|Allow|Deny)' /etc/ssh",
  }),
  'password.wrong': ({ machine, subject: user }) => ({
    ko: `제시한 암호가 ${machine}의 ${user} 계정 암호가 아닙니다.`,
    en: `The password given is not that of ${user} on ${machine}.`,
    look: 'journalctl -t sshd -n 5',
  }),
  'password.pcsd': ({ machine, subject: user }) => ({
    ko: `제시한 암호가 ${machine}의 ${user} 계정 암호가 아닙니다.`,
    en: `The password given is not that of ${user} on ${machine}.`,
    look: 'tail /var/log/pcsd/pcsd.log',
  }),
  'password.unset': ({ machine, subject: user }) => ({
    ko: `${machine}의 ${user} 계정에 암호가 설정되지 않았거나 잠겨 있습니다.`,
    en: `The password of ${user} on ${machine} is not set, or is locked.`,
    look: `passwd -S ${quote(user)}`,
  }),
  'password.no-key': ({ machine, subject: user }) => ({
    ko: `${machine}의 ${user} 계정이 받아들이는 키가 없고, 암호도 보내지 않았습니다.`,
    en: `No key was offered that ${machine} accepts for ${user}, and no password was sent.`,
    look: `ls -la ~${quote(user)}/.ssh`,
  }),
  'password.fence-key': ({ machine, subject: file }) => ({
    ko: `${machine}의 fence_virtd가 시작할 때 읽은 키로 서명한 요청이 아닙니다.`,
    en: `The request is not signed with the key that fence_virtd on ${machine} read when it started.`,
    look: `sha256sum ${quote(file)}`,
  }),
  'selinux.label': ({ machine, subject: path, detail: type }) => ({
    ko: `${machine}의 SELinux가 ${path} 접근을 거부합니다. 레이블은 ${type}입니다.`,
    en: `SELinux on ${machine} denies the server access to ${path}, which is labelled ${type}.`,
    look: 'ausearch -m avc -ts recent',
  }),
  'selinux.boolean': ({ machine, subject: port, detail: name }) => ({
    ko: `${machine}의 SELinux가 서버의 ${port} 연결을 거부합니다. ${name} 불리언이 꺼져 있습니다.`,
    en: `SELinux on ${machine} keeps the server from connecting to ${port}, because ${name} is off.`,
    look: `getsebool ${quote(name)}`,
  }),
  'page.denied': ({ machine, subject: path, detail: client }) => ({
    ko: `${machine}의 웹 서버 설정이 ${client} 주소의 ${path} 접근을 거부합니다.`,
    en: `The web server's configuration on ${machine} denies ${client} access to ${path}.`,
    look: 'tail /var/log/httpd/error_log',
  }),
  'page.missing': ({ machine, subject: file }) => ({
    ko: `${machine}에 ${file} 파일이 없습니다.`,
    en: `${machine} has no file ${file}.`,
    look: `ls -l ${quote(file)}`,
  }),
  'page.no-index': ({ machine, subject: directory }) => ({
    ko: `${machine}의 ${directory} 디렉터리에 서버가 읽을 수 있는 인덱스 파일이 없습니다.`,
    en: `${directory} on ${machine} has no index file that the server can read.`,
    look: `ls -la ${quote(directory)}`,
  }),
  'page.permissions': ({ machine, subject: file, detail: user }) => ({
    ko: `${machine}의 ${user} 계정에 ${file} 파일을 읽을 권한이 없습니다.`,
    en: `The user ${user} on ${machine} has no permission to read ${file}.`,
    look: `ls -ld ${quote(file)}`,
  }),
  'page.status': ({ machine, subject: url, detail: status }) => ({
    ko: `${machine}의 웹 서버가 오류(${status.trim()})로 응답합니다.`,
    en: `The web server on ${machine} answers ${status.trim()}.`,
    look: `curl -I ${quote(url)}`,
    lookOn: 'client',
  }),
} satisfies Partial<Wordings>;
