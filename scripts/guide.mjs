// Opens web pages in headless Chromium at phone widths, checks them with axe-core and saves pictures of them.
// Usage: node guide.mjs AXE_FILE PAGE.html... It is run by guide.sh. PAGE.first lists what the first screen must show.
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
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
  for (const part of document.querySelectorAll('details')) part.open = true;
  const { violations, passes } = await axe.run({ runOnly: tags });
  const all = (selector) => [...document.querySelectorAll(selector)];
  const problems = violations.map((v) => `${v.id}: ${v.help} (${v.nodes[0].html})`);
  if (document.documentElement.scrollWidth > width) problems.push('the page scrolls sideways');
  if (document.scripts.length > 0) problems.push('the page has a script');
  if (!/report-\w+\.html$/.test(location.pathname) && all('a[href^="mailto:"][href*="subject="]').length === 0) problems.push('the page has no buttons');
  for (const a of all('a[href^="#"]')) if (!document.getElementById(a.hash.slice(1))) problems.push(`${a.hash} leads nowhere`);
  for (const a of all('summary, .call, .buttons a')) if (a.getBoundingClientRect().height < 44) problems.push(`“${a.textContent}” is too small to tap`);
  return { problems, summary: `${passes.length} axe rules passed, ${all('a[href^="tel:"]').length} phone links` };
}

// findClosedProblems runs in the page, before anything is opened.
function findClosedProblems(wanted, height) {
  const isInView = (element) => element.checkVisibility() && element.getBoundingClientRect().bottom <= height;
  const shown = [...document.querySelectorAll('h3, p, a')].filter(isInView).map((element) => element.innerText).join('\n');
  const problems = wanted.filter((text) => !shown.includes(text)).map((text) => `“${text}” is not on the first screen`);
  const screens = document.documentElement.scrollHeight / height;
  if (/\/guide-[^/]+$/.test(location.pathname)) {
    if (screens > 4) problems.push('it is longer than 4 screens');
    if (!document.body.innerText.includes('If you are in danger')) problems.push('the safety advice is folded');
  }
  return { problems, summary: `${screens.toFixed(2)} screens` };
}

// findUnprinted prints the closed page, and looks for each of its texts on the paper.
async function findUnprinted() {
  const letters = (text) => text.normalize('NFKD').replace(/[^a-z0-9]/gi, '');
  const { data } = await send('Page.printToPDF');
  const paper = letters(execFileSync('pdftotext', ['-raw', '-', '-'], { input: Buffer.from(data, 'base64') }).toString());
  const texts = await evaluate(`[...document.querySelectorAll('h3, p:not(.buttons), th, td, .call span')].map((e) => e.textContent)`);
  const problems = texts.filter((text) => !paper.includes(letters(text))).map((text) => `“${text}” is not printed`);
  return { problems, summary: `${texts.length} texts` };
}

const { targetId } = await send('Target.createTarget', { url: 'about:blank' });
({ sessionId } = await send('Target.attachToTarget', { targetId, flatten: true }));
await send('Page.enable');
let failed = false;
function report(what, { problems, summary }) {
  console.log(`${what}: ${summary}`, ...problems.map((p) => `\n  FAILED: ${p}`));
  failed ||= problems.length > 0;
}
const height = 750;
const resize = (width) => send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: 1, mobile: true });
for (const page of pages) {
  await resize(390);
  await Promise.all([next('Page.loadEventFired'), send('Page.navigate', { url: pathToFileURL(page).href })]);
  const { data } = await send('Page.captureScreenshot', { captureBeyondViewport: true });
  writeFileSync(page.replace(/\.html$/, '.png'), data, 'base64');
  const first = page.replace(/\.html$/, '.first');
  if (existsSync(first)) {
    const wanted = readFileSync(first, 'utf8').trim().split('\n');
    report(`${page} closed`, await evaluate(`(${findClosedProblems})(${JSON.stringify(wanted)}, ${height})`));
    report(`${page} printed`, await findUnprinted());
  }
  await evaluate(readFileSync(axeFile, 'utf8') + ';0');
  for (const width of [390, 320]) {
    await resize(width);
    report(`${page} at ${width} pixels`, await evaluate(`(${findProblems})(${width})`));
  }
}
process.exitCode = failed ? 1 : 0;
sessionId = undefined;
await send('Browser.close');
