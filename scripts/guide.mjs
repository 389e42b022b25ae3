// Opens web pages in headless Chromium at phone widths, checks them with axe-core and saves pictures of them.
// Usage: node guide.mjs AXE_FILE PAGE.html... It is run by guide.sh.
import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';

const [axeFile, ...pages] = process.argv.slice(2);
const profile = mkdtempSync(join(tmpdir(), 'settle-chromium-'));
const flags = ['--headless', '--remote-debugging-pipe', '--disable-gpu', `--user-data-dir=${profile}`];
if (process.getuid() === 0) flags.push('--no-sandbox'); // Chromium does not start as root otherwise
const browser = spawn('chromium', flags, { stdio: ['ignore', 'ignore', 'ignore', 'pipe', 'pipe'] });
browser.on('exit', (code) => {
  rmSync(profile, { recursive: true, force: true, maxRetries: 5 });
  process.exitCode ??= code || 1; // unless the checks have finished
});

// The DevTools protocol: JSON messages, each ending in a zero byte.
const waiting = new Map();
let sent = 0, received = '', sessionId;
browser.stdio[4].setEncoding('utf8').on('data', (data) => {
  const messages = (received + data).split('\0');
  received = messages.pop();
  for (const m of messages.map((text) => JSON.parse(text))) waiting.get(m.id ?? m.method)?.(m);
});
const next = (key) => new Promise((resolve) => waiting.set(key, resolve));
async function send(method, params = {}) {
  browser.stdio[3].write(JSON.stringify({ id: ++sent, method, params, sessionId }) + '\0');
  const { result, error } = await next(sent);
  if (error || result.exceptionDetails) throw new Error(`${method}: ${JSON.stringify(error ?? result.exceptionDetails)}`);
  return result;
}
const evaluate = async (expression) => (await send('Runtime.evaluate', { expression, awaitPromise: true, returnByValue: true })).result.value;

// findProblems runs in the page.
async function findProblems(width) {
  const tags = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa', 'best-practice'];
  const { violations, passes } = await axe.run({ runOnly: tags });
  const all = (selector) => [...document.querySelectorAll(selector)];
  const problems = violations.map((v) => `${v.id}: ${v.help} (${v.nodes[0].html})`);
  if (document.documentElement.scrollWidth > width) problems.push('the page scrolls sideways');
  if (document.scripts.length > 0) problems.push('the page has a script');
  if (!/report-\w+\.html$/.test(location.pathname) && all('a[href^="mailto:"][href*="subject="]').length === 0) problems.push('the page has no buttons');
  for (const a of all('a[href^="#"]')) if (!document.getElementById(a.hash.slice(1))) problems.push(`${a.hash} leads nowhere`);
  for (const a of all('nav a, .buttons a')) if (a.getBoundingClientRect().height < 44) problems.push(`“${a.textContent}” is too small to tap`);
  return { problems, summary: `${passes.length} axe rules passed, ${all('a[href^="tel:"]').length} phone links` };
}

const { targetId } = await send('Target.createTarget', { url: 'about:blank' });
({ sessionId } = await send('Target.attachToTarget', { targetId, flatten: true }));
await send('Page.enable');
let failed = false;
for (const page of pages) {
  for (const width of [320, 390]) {
    await send('Emulation.setDeviceMetricsOverride', { width, height: 800, deviceScaleFactor: 1, mobile: true });
    await Promise.all([next('Page.loadEventFired'), send('Page.navigate', { url: pathToFileURL(page).href })]);
    await evaluate(readFileSync(axeFile, 'utf8') + ';0');
    const { problems, summary } = await evaluate(`(${findProblems})(${width})`);
    console.log(`${page} at ${width} pixels: ${summary}`, ...problems.map((p) => `\n  FAILED: ${p}`));
    failed ||= problems.length > 0;
  }
  const { data } = await send('Page.captureScreenshot', { captureBeyondViewport: true });
  writeFileSync(page.replace(/\.html$/, '.png'), data, 'base64');
}
process.exitCode = failed ? 1 : 0;
sessionId = undefined;
await send('Browser.close');
