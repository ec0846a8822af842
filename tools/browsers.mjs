// Finds the browsers for the browser tests, or installs Debian's packages.
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';

const firstExisting = (...paths) => paths.find((path) => path && existsSync(path));

/** Path of an installed Chromium, or undefined. */
export const findChromium = () =>
  firstExisting(
    process.env.CHROMIUM_PATH,
    '/usr/bin/chromium',
    '/usr/bin/chromium-browser',
    '/usr/bin/google-chrome',
    '/usr/bin/google-chrome-stable',
    '/Applications/Google Chrome.app/Contents/MacOS/Google Chrome',
  );

/** The same engine without a window and toolbars, which cost seconds for each new profile. */
export const findHeadlessShell = () =>
  process.env.CHROMIUM_PATH ? undefined : firstExisting('/usr/bin/chromium-headless-shell');

const findFirefox = () =>
  firstExisting(
    process.env.FIREFOX_PATH,
    '/usr/bin/firefox-esr',
    '/usr/bin/firefox',
    '/Applications/Firefox.app/Contents/MacOS/firefox',
  );

const findWebKit = () =>
  firstExisting('/usr/bin/xvfb-run') && firstExisting(process.env.WEBKIT_DRIVER_PATH, '/usr/bin/WebKitWebDriver');

/** Each returns the path of the program, or undefined if it is missing and cannot be installed. */
export const ensureChromium = () => ensure(findChromium, ['chromium']);
export const ensureHeadlessShell = () => ensure(findHeadlessShell, ['chromium-headless-shell']);
export const ensureFirefox = () => ensure(findFirefox, ['firefox-esr']);
export const ensureWebKit = () => ensure(findWebKit, ['webkit2gtk-driver', 'xvfb', 'xauth']);

/** Installs only as root on a system with apt, together with a font that has Hangul. */
function ensure(find, packages) {
  const found = find();
  if (found) return found;
  if (process.platform !== 'linux' || process.getuid?.() !== 0 || !existsSync('/usr/bin/apt-get')) return undefined;
  const apt = (...args) =>
    execFileSync('apt-get', args, { stdio: 'ignore', env: { ...process.env, DEBIAN_FRONTEND: 'noninteractive' } });
  try {
    apt('update', '-qq');
    apt('install', '-y', '-qq', ...packages, 'fonts-noto-cjk');
  } catch {
    return undefined;
  }
  return find();
}
