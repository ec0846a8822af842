import { COMMANDS, type Driver, webDriver } from './driver';
import { controlPort, launch, temporaryHome } from './process';

/** Starts WebKitGTK's WebDriver server on a virtual display, since it has no headless mode. */
export async function launchWebKit(executable: string): Promise<Driver> {
  const [port, home] = await Promise.all([controlPort(), temporaryHome()]);
  const request = async (method: string, path: string, body?: object) => {
    const response = await fetch(`http://127.0.0.1:${port}/${path}`, { method, body: JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${path}: ${value.error}: ${value.message}`);
    return value;
  };
  const command = ['xvfb-run', '-a', '-s', '-screen 0 1440x960x24', executable, `--port=${port}`] as const;
  return launch(command, home, async (stop) => {
    const { sessionId } = await request('POST', 'session', { capabilities: {} });
    return webDriver(
      (name, parameters) =>
        name === 'TakeScreenshot'
          ? request('GET', `session/${sessionId}/${COMMANDS[name]}`)
          : request('POST', `session/${sessionId}/${COMMANDS[name]}`, parameters),
      stop,
    );
  });
}
