@import io.groundwork.controller.report.page.ComparePage
@import io.groundwork.controller.report.page.WorkKindNames
@param ComparePage page
@template.layout(title = "Comparison of two runs · " + page.first().id() + " and " + page.second().id(), content = @`
<header class="top state-open">
  <p class="brand">Groundwork</p>
  <h1>Comparison of two runs</h1>
  <p class="reason">${page.verdict()}</p>
  <div class="scroll" tabindex="0" role="region" aria-label="The two runs">
  <table>
    <thead><tr><th scope="col"></th><th scope="col">First run</th><th scope="col">Second run</th></tr></thead>
    <tbody>
    @for(var row : page.heads())
      <tr><th scope="row">${row.name()}</th><td class="${row.differs() ? "differs" : ""}">${row.first()}</td><td class="${row.differs() ? "differs" : ""}">${row.second()}</td></tr>
    @endfor
    </tbody>
  </table>
  </div>
</header>
<nav aria-label="Sections"><a href="#times">Times</a><a href="#changes">Changes</a><a href="#gates">Gates</a><a href="#findings">Findings</a>
  <label class="filter">Filter <input id="filter" type="search" placeholder="host, file, word …" autocomplete="off"></label></nav>
<main>
<section id="times" aria-labelledby="times-head">
  <h2 id="times-head">Differences in duration</h2>
  @if(page.comparison().times().isEmpty())
    <p class="none">No difference of 50 ms or more.</p>
  @else
  <div class="scroll" tabindex="0" role="region" aria-labelledby="times-head">
  <table>
    <thead><tr><th scope="col">Activity</th><th scope="col">Kind</th><th scope="col">Host</th><th scope="col" class="num">First</th><th scope="col" class="num">Second</th><th scope="col" class="num">Difference</th></tr></thead>
    <tbody>
    @for(var time : page.comparison().times())
      <tr class="item"><td class="long">${time.what()}</td><td class="kind"><i class="k-${time.kind()}"></i>${WorkKindNames.word(time.kind())}</td><td class="host">${page.of(time.host())}</td><td class="num">${page.time(time.first())}</td><td class="num">${page.time(time.second())}</td><td class="num ${time.difference() > 0 ? "longer" : "shorter"}">${page.difference(time)}</td></tr>
    @endfor
    </tbody>
  </table>
  </div>
  @endif
</section>
<section id="changes" aria-labelledby="changes-head">
  <h2 id="changes-head">Changes made by only one run</h2>
  @template.parts.only(page = page, all = page.comparison().changes())
</section>
<section id="gates" aria-labelledby="gates-head">
  <h2 id="gates-head">Gates with different results</h2>
  @if(page.comparison().gates().isEmpty())
    <p class="none">None.</p>
  @else
  <div class="scroll" tabindex="0" role="region" aria-labelledby="gates-head">
  <table>
    <thead><tr><th scope="col">Gate</th><th scope="col">Host</th><th scope="col">First</th><th scope="col">Second</th></tr></thead>
    <tbody>
    @for(var gate : page.comparison().gates())
      <tr class="item"><td>${gate.name()}</td><td class="host">${page.of(gate.host())}</td><td class="long">${gate.first().isEmpty() ? "not checked" : gate.first()}</td><td class="long">${gate.second().isEmpty() ? "not checked" : gate.second()}</td></tr>
    @endfor
    </tbody>
  </table>
  </div>
  @endif
</section>
<section id="findings" aria-labelledby="findings-head">
  <h2 id="findings-head">Findings of only one run</h2>
  @template.parts.only(page = page, all = page.comparison().findings())
</section>
</main>
<footer><p>Created by <code>groundwork report --compare</code> from <code class="path">${page.first().file().toString()}</code> and <code class="path">${page.second().file().toString()}</code>.</p></footer>
`)
