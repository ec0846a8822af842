import { hasAgent, onEach, type Prerequisite, type Setting, types } from './prerequisite';

const PAGE = 'hostname > /var/www/html/index.html';
const STATUS_PAGE = `printf '<Location /server-status>\\nSetHandler server-status\\nRequire local\\n</Location>\\n' > /etc/httpd/conf.d/status.conf`;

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
