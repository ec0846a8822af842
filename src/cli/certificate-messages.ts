import type { Catalog } from '../text/translated';

const en = {
  encrypted: (key: string) => `${key} is encrypted → write an unencrypted copy: openssl pkey -in ${key} -out plain.key`,
  reversed: (cert: string) =>
    `the chain in ${cert} is in the wrong order → put the server's certificate first, and its issuers after it`,
  wrongKey: (key: string, cert: string) => `${key} is not the key of ${cert}`,
  expired: (date: string) => `The certificate expired on ${date}, so browsers will refuse it. Renew it.`,
  expiresSoon: (date: string) => `The certificate expires on ${date}. Renew it, and restart the server.`,
  notYetValid: (date: string) => `The certificate is not valid before ${date}. Until then, browsers will refuse it.`,
  badName: (name: string) => `--name takes a host name or an IP address, not "${name}"`,
  notCovered: (name: string, names: string) => `the certificate is not valid for ${name}, only for: ${names}`,
  guessedName: (name: string, names: string) =>
    `The links use ${name}, one of the certificate's names (${names}). If that is not this server, add --name.`,
  noName: (address: string, names: string) =>
    `The certificate (${names}) is not valid for ${address}, so browsers will refuse the links. Add --name.`,
};

const ko: typeof en = {
  encrypted: (key) =>
    `${key} 파일이 암호화되어 있습니다 → 암호 없는 사본을 만드십시오: openssl pkey -in ${key} -out plain.key`,
  reversed: (cert) => `${cert} 파일의 체인 순서가 잘못되었습니다 → 서버 인증서를 맨 앞에, 발급자를 그 뒤에 두십시오`,
  wrongKey: (key, cert) => `${key} 파일은 ${cert} 인증서의 키가 아닙니다`,
  expired: (date) => `인증서가 ${date}에 만료되어 브라우저가 접속을 거부합니다. 인증서를 갱신하십시오.`,
  expiresSoon: (date) => `인증서가 ${date}에 만료됩니다. 갱신한 뒤 서버를 다시 시작하십시오.`,
  notYetValid: (date) => `인증서는 ${date}부터 유효합니다. 그 전에는 브라우저가 접속을 거부합니다.`,
  badName: (name) => `--name에는 호스트 이름이나 IP 주소를 지정합니다: "${name}"`,
  notCovered: (name, names) => `인증서를 ${name} 이름으로는 쓸 수 없습니다. 쓸 수 있는 이름: ${names}`,
  guessedName: (name, names) =>
    `링크에는 인증서의 이름(${names}) 중 ${name} 이름을 씁니다. 이 서버의 이름이 아니면 --name 옵션을 추가하십시오.`,
  noName: (address, names) =>
    `인증서(${names})를 ${address} 주소로는 쓸 수 없어 브라우저가 링크를 거부합니다. --name 옵션을 추가하십시오.`,
};

export const certificateMessages: Catalog<typeof en> = { en, ko };
