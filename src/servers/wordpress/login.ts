import { matchesHash } from '../../machine/crypt';
import { md5 } from '../../machine/md5';
import type { HttpResponse } from '../../network/http';
import { cookiesOf, field, html, redirect } from '../html';
import { text } from '../php/value';
import type { Row, Site } from './site';
import { alert, page } from './theme';

const cookieName = (site: Site) => `wordpress_logged_in_${md5(site.url)}`;

/** It follows from the database and the configuration alone: a login outlasts a failover. */
const cookieOf = (site: Site, user: Row) =>
  `${user.ID}|${md5(`${user.user_pass}${text(site.script.constants.get('LOGGED_IN_KEY'))}`)}`;

/** Who is logged in. */
export function visitor(site: Site): Row | undefined {
  const cookie = cookiesOf(site.request).get(cookieName(site));
  return cookie ? site.select('SELECT * FROM wp_users').find((user) => cookieOf(site, user) === cookie) : undefined;
}

export function login(site: Site): HttpResponse {
  const leave = (path: string, value: string) =>
    redirect(site.url + path, { 'Set-Cookie': `${cookieName(site)}=${value}; path=/; HttpOnly` });
  if (site.query.get('action') === 'logout') return leave('/wp-login.php', '; Max-Age=0');
  const [name, password] = [site.field('log').trim(), site.field('pwd')];
  let mistake: string | null = null;
  if (site.request.method === 'POST') {
    const [user] = site.select('SELECT * FROM wp_users WHERE user_login = ? OR user_email = ?', name, name);
    // A forgotten password is set again with SQL's MD5().
    if (user?.user_pass && (user.user_pass === md5(password) || matchesHash(password, user.user_pass)))
      return leave('/wp-admin/', cookieOf(site, user));
    mistake = user
      ? `Error: The password you entered for the username ${name} is incorrect.`
      : `Error: The username ${name} is not registered on this site.`;
  }
  return page(
    `Log In ‹ ${site.options.blogname} — WordPress`,
    html`<h1>Log In</h1>
${alert(mistake)}<form method="post" action="${site.url}/wp-login.php">
${field('Username or Email Address', 'log', name)}${field('Password', 'pwd', '', 'password')}<button>Log In</button>
</form>`,
  );
}
