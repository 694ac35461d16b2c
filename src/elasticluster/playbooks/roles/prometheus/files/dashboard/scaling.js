// The autoscaling section. Its text comes from logs and schedulers, and is never parsed as HTML.

import { append, find, setText, syncChildren } from "./dom.js";
import { formatCount, formatTime } from "./format.js";
import { countWorkers } from "./metrics.js";

const LEVEL_COLORS = { warning: "amber", error: "red" };

const capitalize = (text) => text.charAt(0).toUpperCase() + text.slice(1);
const getChildren = (parent, ...tags) => tags.map((tag) => parent.querySelector(tag) ?? append(parent, tag));

/** Return the autoscaler's state, its color, and an explanation if it is not working. */
function describeAutoscaler({ activity, detail, written }, cluster) {
  const since = written && formatTime(written);
  const start = `To start it, the cluster's owner can run: elasticluster autoscale ${cluster}`;
  const frozen = "Workers are neither added nor removed.";
  switch (activity) {
    case "watching":
      return ["Autoscaler running", "green"];
    case "changing":
      return ["Scaling now", "blue"];
    case "suspended":
      return ["Autoscaler suspended", "amber", `Not scaling: ${detail}`];
    case "failing":
      return ["Autoscaler failing", "red", `${frozen} ${detail}`];
    case "stopped":
      return ["Autoscaler stopped", "amber", `The autoscaler exited at ${since}. ${frozen} ${start}`];
    case "lost":
      return [
        "Autoscaler out of contact",
        "red",
        `The autoscaler last reported at ${since}. It may have been killed, or its computer may be asleep or offline.`,
      ];
    default:
      return ["Autoscaler not started", "amber", `No autoscaler has reported yet. ${start}`];
  }
}

function showKinds(scaling, nodes, workers) {
  syncChildren(find("#kinds"), "li", scaling.kinds, ({ name }) => name, (item, kind) => {
    const { name, maximum } = kind;
    const { ready, launching, withheld } = countWorkers(kind, scaling, nodes, workers);
    const [count, bar, detail] = getChildren(item, "strong", "i", "small");
    setText(count, `${formatCount(ready)} / ${formatCount(maximum)}`);
    bar.style.setProperty("--ready", `${(100 * ready) / maximum}%`);
    bar.style.setProperty("--planned", `${(100 * (ready + launching)) / maximum}%`);
    const parts = [
      `${formatCount(ready)} ready`,
      launching && `${formatCount(launching)} launching`,
      withheld && `${formatCount(withheld)} out of service`,
    ];
    setText(detail, `${name}: ${[...parts, `maximum ${formatCount(maximum)}`].filter(Boolean).join(", ")}`);
  });
}

function showCost({ cost, current, written }) {
  find("#cost").hidden = !cost;
  if (!cost) return;
  setText(find("#cost strong"), cost.spent ? `${capitalize(cost.accuracy)} ${cost.spent}` : "Unknown");
  const rates = [
    cost.hourly && `${cost.hourly} per hour now`,
    cost.hourly_at_maximum && `${cost.hourly_at_maximum} at the maximum`,
  ];
  const detail = rates.filter(Boolean).join(", ") || "Some instances have no price";
  setText(find("#cost small"), current ? detail : `As of ${formatTime(written)}`);
}

function showWaiting({ activity, waiting }, queues) {
  const planning = activity === "watching" || activity === "changing";
  const isEmpty = queues.length > 0 && !queues.some(({ pending }) => pending);
  const reasons = planning ? [...new Set(waiting)] : [];
  const unexplained = planning ? "No job is waiting for new workers" : "The autoscaler is not checking the queue";
  const lines = reasons.length ? reasons : [isEmpty ? "Nothing is waiting" : unexplained];
  syncChildren(find("#waiting"), "li", lines, String, (item, line) => {
    item.className = reasons.length ? "" : "muted";
    setText(item, capitalize(line));
  });
}

function showEvents({ events }) {
  const items = events.length ? events : [{ message: "None yet" }];
  syncChildren(find("#events"), "li", items, (event) => String(items.indexOf(event)), (item, event) => {
    const [time, message] = getChildren(item, "time", "span");
    item.className = event.time ? (LEVEL_COLORS[event.level] ?? "") : "muted";
    time.hidden = !event.time;
    setText(time, event.time ? formatTime(event.time) : "");
    setText(message, event.message);
  });
}

export function showScaling({ name, scaling, nodes, workers, queues }) {
  find("#scaling").hidden = !scaling;
  if (!scaling) return;
  const [state, color, detail = ""] = describeAutoscaler(scaling, name);
  const [badge, banner] = [find("#autoscaler"), find("#autoscaler-detail")];
  badge.className = `badge ${color}`;
  setText(badge, state);
  banner.className = `banner ${color}`;
  banner.hidden = !detail;
  setText(banner, detail);
  showKinds(scaling, nodes, workers);
  showCost(scaling);
  showWaiting(scaling, queues);
  showEvents(scaling);
}
