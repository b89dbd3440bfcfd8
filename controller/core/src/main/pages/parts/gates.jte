@import io.groundwork.controller.report.page.GateResults
@import io.groundwork.controller.report.page.PageFormat
@import java.util.List
@param List<GateResults.Gate> gates
<section id="gates" aria-labelledby="gates-head">
  <h2 id="gates-head">Gates (health checks) and their proofs</h2>
  @if(gates.isEmpty())
    <p class="none">No gates were checked.</p>
  @else
  <div class="scroll" tabindex="0" role="region" aria-labelledby="gates-head">
  <table>
    <thead><tr><th scope="col">Gate</th><th scope="col">Host</th><th scope="col">Result</th><th scope="col">Proof, or reason</th><th scope="col" class="num">Time</th></tr></thead>
    @for(var gate : gates)
      @if(gate.folded())
        <tbody class="folded">
        <tr class="item"><th scope="row">${gate.component()}: ${gate.name()}</th><td>${PageFormat.count(gate.verdicts().size(), "host")}</td><td><span class="badge good">open</span></td>
          <td colspan="2"><details><summary>show all proofs</summary>
            <ul>@for(var verdict : gate.verdicts())<li class="item"><b class="host">${verdict.host()}</b> ${verdict.said()} <span class="dim">${verdict.time()}</span></li>@endfor</ul>
          </details></td></tr>
        </tbody>
      @else
        <tbody>
        @for(var verdict : gate.verdicts())
          <tr class="item"><th scope="row">${gate.component()}: ${gate.name()}</th><td class="host">${verdict.host()}</td>
            <td><span class="badge ${verdict.pass() ? "good" : "bad"}">${verdict.pass() ? "open" : "closed"}</span>@if(!verdict.pass())<small>${verdict.verdict()}</small>@endif@if(verdict.asked() > 1)<small>checked ${verdict.asked()} times</small>@endif</td>
            <td class="long">${verdict.said()}</td><td class="num">${verdict.time()}</td></tr>
        @endfor
        </tbody>
      @endif
    @endfor
  </table>
  </div>
  @endif
</section>
