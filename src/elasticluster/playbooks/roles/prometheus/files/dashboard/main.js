// The refresh loop, header and summary tiles.

import { refreshCharts, showControls } from "./activity.js";
import { find, setText, syncChildren } from "./dom.js";
import { formatCount, formatDuration, formatTime, MISSING, pluralize } from "./format.js";
import { showJobs } from "./jobs.js";
import { fetchSnapshot } from "./metrics.js";
import { showScaling } from "./scaling.js";
import { showNodes, showQueues } from "./tables.js";

const REFRESH_MS = 5000;
const STALE_SECONDS = 30;
const DEADLINE_WARNING_SECONDS = 600;

let snapshot = null;
let fetchedAt = 0;
let disconnected = false;

const getServerTime = () => snapshot.now + (Date.now() - fetchedAt) / 1000;

function showTile(id, value, detail, color = "") {
  const tile = document.getElementById(id);
  tile.className = `card ${color}`;
  setText(tile.querySelector("strong"), value);
  setText(tile.querySelector("small"), detail);
}

function showSummary({ name, nodes, queues, failedSystems, problems }) {
  document.title = `${name} · ElastiCluster`;
  setText(find("#cluster"), name);
  const count = (key) => nodes.filter((node) => node[key]).length;
  const launching = nodes.filter(({ transition }) => transition === "launching").length;
  const normal = launching ? `${formatCount(launching)} launching` : "No problems";
  const overall = problems.length ? pluralize(problems.length, "cluster problem") : normal;
  const health = count("severity") ? `${pluralize(count("severity"), "node")} with problems` : overall;
  const color = ["", "amber", "red"][Math.max(problems.length ? 2 : 0, ...nodes.map(({ severity }) => severity))];
  showTile("nodes-up", `${count("up")} / ${nodes.length}`, nodes.length ? health : "No data", color);
  if (queues.length) {
    const sum = (key) => formatCount(queues.reduce((total, queue) => total + queue[key], 0));
    const waiting = queues.filter(({ pending }) => pending).length;
    showTile("running", sum("running"), `${pluralize(count("busy"), "node")} busy`);
    showTile("queued", sum("pending"), waiting ? `In ${pluralize(waiting, "queue")}` : "Nothing waiting");
  } else {
    for (const id of ["running", "queued"]) showTile(id, MISSING, "No scheduler data");
  }
  const failures = failedSystems.map((system) => `Cannot query ${system}. For details, run: elasticluster status ${name}`);
  syncChildren(find("#alerts"), "p", [...failures, ...problems], String, (alert, text) => {
    alert.className = "banner red";
    setText(alert, text);
  });
}

function showTimeLeft({ deadline }) {
  if (!deadline) return showTile("time-left", MISSING, "No data");
  if (!deadline.value) return showTile("time-left", "No limit", "No lifetime or budget set");
  const left = deadline.value - getServerTime();
  const limit = deadline.limit === "budget" ? "Budget" : "Lifetime";
  const detail = `${limit} ${left > 0 ? "ends" : "ended"} ${formatTime(deadline.value)}`;
  showTile("time-left", left > 0 ? formatDuration(left) : "Expired", detail, left < DEADLINE_WARNING_SECONDS ? "red" : "");
}

/** Return why the page is out of date, or an empty string. */
function describeStaleness() {
  const shown = snapshot?.scraped ? `Showing data from ${formatTime(snapshot.scraped)}. ` : "";
  if (disconnected) {
    return `Connection lost. ${shown}Check that the cluster and “elasticluster open” are still running.`;
  }
  if (!snapshot.scraped) return "No recent metrics. Only nodes in the prometheus_node group are monitored.";
  return getServerTime() - snapshot.scraped > STALE_SECONDS ? `${shown}Waiting for new metrics.` : "";
}

function showFreshness() {
  if (!snapshot && !disconnected) return;
  const message = describeStaleness();
  const banner = find("#stale");
  banner.hidden = !message;
  setText(banner, message);
  document.body.classList.toggle("stale", Boolean(message));
  const age = snapshot?.scraped ? `Stale for ${formatDuration(getServerTime() - snapshot.scraped)}` : "No data";
  find("#freshness").className = `badge ${message ? "amber" : "green"}`;
  setText(find("#freshness"), message ? age : "Live");
  if (snapshot) showTimeLeft(snapshot);
}

function show() {
  showControls();
  showFreshness();
  if (!snapshot) return;
  showSummary(snapshot);
  showScaling(snapshot);
  showJobs(snapshot);
  showNodes(snapshot.nodes);
  showQueues(snapshot.queues);
  if (!disconnected) refreshCharts(snapshot.now);
}

async function refresh() {
  try {
    snapshot = await fetchSnapshot();
    fetchedAt = Date.now();
    disconnected = false;
  } catch (error) {
    console.warn(error);
    disconnected = true;
  }
  setTimeout(() => requestAnimationFrame(refresh), REFRESH_MS); // hidden tabs get no frames, so they do not poll
  show();
}

addEventListener("hashchange", show);
setInterval(showFreshness, 1000);
show();
refresh();
